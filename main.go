// Command terraform-provider-component is the provider. Terraform and OpenTofu start it.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"log"
	"os"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"

	_ "github.com/kubewave/terraform-provider-component/internal/collector" // must act before the libraries start
	"github.com/kubewave/terraform-provider-component/internal/provider"
)

// version and commit are set by the linker. All builds of make install have the same version.
var version, commit = "dev", "unknown"

func main() {
	debugged := flag.Bool("debug", false, "run under a debugger: print how to attach Terraform, and keep running")
	asked := flag.Bool("version", false, "print the version and the commit of this build")
	flag.Parse()
	if *asked {
		fmt.Printf("terraform-provider-component %s, commit %s\n", version, commit)
		return
	}
	// Helm writes warnings to the standard logger, and they can contain secret values. Terraform
	// would copy them to its log.
	log.SetOutput(io.Discard)
	var shutdown provider.Shutdown
	var options []tf6server.ServeOpt
	if *debugged {
		options = append(options, tf6server.WithManagedDebug())
	} else {
		provider.LimitLogs()
		provider.DelayTermination()
	}
	err := tf6server.Serve("registry.terraform.io/kubewave/component", provider.Server(version, &shutdown), options...)
	shutdown.Run(context.Background())
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
