package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// kubernetesEnv is the environment variable with the default of the flag --kubernetes.
const kubernetesEnv = "COMPONENT_TEST_KUBERNETES"

// controlPlane lists the components that can be ready-made programs.
var controlPlane = []string{"kube-apiserver", "kube-controller-manager", "kube-scheduler"}

// programs contains the paths of ready-made programs by component. For any other component, this
// program runs again, with the name of the component as the first argument.
type programs map[string]string

// findPrograms returns the control plane in a folder. Without a folder, it checks the built-in one.
func findPrograms(folder string) (programs, error) {
	if folder == "" {
		return nil, checkBuiltIn()
	}
	folder, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}
	found := programs{}
	for _, name := range controlPlane {
		found[name], err = exec.LookPath(filepath.Join(folder, name))
		if err != nil {
			return nil, fmt.Errorf("the folder of --kubernetes or %s needs the program %s: %w", kubernetesEnv, name, err)
		}
	}
	return found, nil
}

// command returns the command that runs a component.
func (p programs) command(name string, args []string) (*exec.Cmd, error) {
	if path, ok := p[name]; ok {
		return exec.Command("/bin/sh", slices.Concat([]string{"-c", endWithParentScript, path}, args)...), nil
	}
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	return exec.Command(self, append([]string{name}, args...)...), nil
}

// findComponent returns the function that runs a component in this process.
func findComponent(name string) (run func(args []string) int, ok bool) {
	if name == "kubelet" {
		return runKubelet, true
	}
	run, ok = builtIn[name]
	return run, ok
}
