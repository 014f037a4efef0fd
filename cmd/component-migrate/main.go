// Command component-migrate rewrites the helm_release resources of a Terraform configuration into
// components:
//
//	component-migrate .         # prints a diff
//	component-migrate -write .  # also changes the files
//
// It reads only the files, and needs neither the state nor the cluster.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"

	"github.com/kubewave/terraform-provider-component/internal/migrate"
)

func main() {
	err := run(os.Args[1:], os.Stdout, os.Stderr)
	switch {
	case errors.Is(err, flag.ErrHelp):
		// The flag package has printed the usage, as the user has asked.
	case err != nil:
		fmt.Fprintf(os.Stderr, "component-migrate: %v\n", err)
		os.Exit(1)
	}
}

const usage = `Usage: component-migrate [-write] DIRECTORY

Rewrites the helm_release resources in DIRECTORY and below it into components,
and prints the diff. Standard error lists what you have to do or check, and each
release that stays as it is, with the reason.

Releases without a namespace get the one in HELM_NAMESPACE, or else "default".

Options:
`

// run converts the directory that the arguments name.
func run(args []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("component-migrate", flag.ContinueOnError)
	flags.SetOutput(stderr)
	write := flags.Bool("write", false, "change the files")
	flags.Usage = func() {
		fmt.Fprint(stderr, usage)
		flags.PrintDefaults()
	}

	// Options can also follow the directory. Parse stops at the first argument that is no option, so take that one,
	// if there is any, and parse the rest.
	var directories []string
	for ; len(args) > 0; args = flags.Args()[min(1, flags.NArg()):] {
		if err := flags.Parse(args); err != nil {
			return err
		}
		directories = append(directories, flags.Args()[:min(1, flags.NArg())]...)
	}
	if len(directories) != 1 {
		return fmt.Errorf("expected one DIRECTORY, got %d: run component-migrate -help", len(directories))
	}

	result, err := migrate.Directory(directories[0], migrate.Options{Namespace: os.Getenv("HELM_NAMESPACE")})
	if err != nil {
		return fmt.Errorf("%w\nNo file was changed", err)
	}

	// The files come first, because a reader such as head can end the program by closing the pipe.
	if *write {
		if err := result.Write(); err != nil {
			return err
		}
	}

	for _, change := range result.Changes {
		if _, err := stdout.Write(change.Diff()); err != nil {
			return err
		}
	}

	for _, line := range result.NoteLines() {
		fmt.Fprintln(stderr, line)
	}
	fmt.Fprintln(stderr, summary(result, *write))
	if result.Remote > 0 {
		fmt.Fprintf(stderr, "Further releases stay in %d of the modules from elsewhere. The notes above name them.\n", result.Remote)
	}
	return nil
}

// summary says how many releases were converted, or can be without -write, and what to do next.
func summary(result *migrate.Result, written bool) string {
	total := result.Converted + result.Unconverted
	switch {
	case total == 0:
		return "Found no helm_release block. No file was changed.\n" +
			"If your modules are outside this directory, run the command at the top of the repository."
	case result.Converted == 0:
		return fmt.Sprintf("Can convert 0 of %d helm_release blocks. No file was changed.", total)
	case !written:
		return fmt.Sprintf("Can convert %d of %d helm_release blocks. To change the files, add -write.", result.Converted, total)
	}
	return fmt.Sprintf("Converted %d of %d helm_release blocks. Run terraform init, and check that terraform plan destroys nothing.\n"+
		"Keep the Helm provider and the moved blocks until you have applied this in every workspace.", result.Converted, total)
}
