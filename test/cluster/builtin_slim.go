//go:build slim

package main

import "errors"

// builtIn is empty: the slim build only starts ready-made programs of Kubernetes.
var builtIn map[string]func(args []string) int

func describeBuiltIn() string { return "without Kubernetes" }

func checkBuiltIn() error {
	return errors.New("this build contains no Kubernetes: name a folder with its programs in --kubernetes or " + kubernetesEnv)
}
