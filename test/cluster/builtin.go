//go:build !slim

package main

import (
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/component-base/cli"
	"k8s.io/component-base/version"
	apiserver "k8s.io/kubernetes/cmd/kube-apiserver/app"
	controllermanager "k8s.io/kubernetes/cmd/kube-controller-manager/app"
	scheduler "k8s.io/kubernetes/cmd/kube-scheduler/app"
)

// builtIn contains the programs of Kubernetes that are compiled into this one.
var builtIn = map[string]func(args []string) int{
	"kube-apiserver": func(args []string) int {
		return execute(apiserver.NewAPIServerCommand(), args)
	},
	"kube-controller-manager": func(args []string) int {
		return execute(controllermanager.NewControllerManagerCommand(), args)
	},
	"kube-scheduler": func(args []string) int {
		return execute(scheduler.NewSchedulerCommand(), args)
	},
}

func execute(cmd *cobra.Command, args []string) int {
	cmd.SetArgs(args)
	return cli.Run(cmd)
}

// describeBuiltIn names the Kubernetes in this program.
func describeBuiltIn() string { return "Kubernetes " + moduleVersion("k8s.io/kubernetes") }

// checkBuiltIn returns an error if the API server would report the version v0.0.0. Helm charts that
// require a minimum version would reject it.
func checkBuiltIn() error {
	if stamped, want := version.Get().GitVersion, moduleVersion("k8s.io/kubernetes"); stamped != want {
		return fmt.Errorf("the program contains Kubernetes %s, but reports version %s: build it with make cluster", want, stamped)
	}
	return nil
}
