package monitoring_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/test/support/live"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// workspace is a copy of the example, with the components of testdata beside it.
type workspace struct {
	*testing.T
	dir                   *tfcli.Dir
	kubeconfig, namespace string
}

// newWorkspace returns a workspace for a namespace of its own, and destroys everything in it when the test ends.
func newWorkspace(t *testing.T, kubeconfig string) *workspace {
	t.Helper()
	path, providerDir := t.TempDir(), t.TempDir()
	for _, source := range []string{"../../examples/monitoring", "testdata"} {
		if err := os.CopyFS(path, os.DirFS(source)); err != nil {
			t.Fatal(err)
		}
	}
	terraform, err := tfcli.Path()
	if err != nil {
		t.Fatal(err)
	}
	if err := tfcli.BuildProvider(t.Context(), "../..", providerDir); err != nil {
		t.Fatal(err)
	}
	dir, err := tfcli.New(path, terraform, providerDir)
	if err != nil {
		t.Fatal(err)
	}
	w := &workspace{t, dir, kubeconfig, fmt.Sprintf("monitoring-%04x", rand.IntN(1<<16))}
	t.Cleanup(func() { w.terraform(0, "destroy", "-auto-approve") })
	return w
}

func (w *workspace) arguments(command string, args []string) []string {
	return slices.Concat([]string{command, "-no-color", "-input=false", "-var=kubeconfig=" + w.kubeconfig, "-var=namespace=" + w.namespace}, args)
}

// terraform runs a command that has to end with the exit code given, and returns what it printed.
func (w *workspace) terraform(exitCode int, command string, args ...string) string {
	w.Helper()
	result, err := w.dir.Run(context.WithoutCancel(w.Context()), w.arguments(command, args)...)
	if err != nil || result.ExitCode != exitCode {
		w.Fatalf("terraform %s: %v, exit code %d\n%s%s", command, err, result.ExitCode, result.Stdout, result.Stderr)
	}
	return result.Stdout
}

// start starts a command, and returns what interrupts it and waits for its end.
func (w *workspace) start(command string, args ...string) (interrupt func()) {
	ctx, cancel := context.WithCancel(w.Context())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		result, err := w.dir.RunInterrupted(ctx, w.arguments(command, args)...)
		if err != nil || ctx.Err() == nil {
			w.Errorf("terraform %s ended by itself: %v\n%s%s", command, err, result.Stdout, result.Stderr)
		}
	}()
	interrupt = func() {
		cancel()
		<-ended
	}
	w.Cleanup(interrupt) // before the destroy
	return interrupt
}

// objects returns the live objects of a component by their ids.
func (w *workspace) objects(component string) map[string]unstructured.Unstructured {
	w.Helper()
	cluster, err := live.Connect(w.kubeconfig)
	if err != nil {
		w.Fatal(err)
	}
	found, err := cluster.Objects(w.Context(), w.namespace, component)
	if err != nil {
		w.Fatal(err)
	}
	objects := map[string]unstructured.Unstructured{}
	for _, object := range found {
		objects[live.ID(&object)] = object
	}
	return objects
}

// expectSameForOperator plans the example for the Prometheus operator, which has to get the same rules.
func (w *workspace) expectSameForOperator(ruleFile string) {
	w.Helper()
	w.terraform(0, "plan", "-out=operator.tfplan", "-var=prometheus_release=stack")
	shown, err := w.dir.Run(w.Context(), "show", "-json", "operator.tfplan")
	if err != nil {
		w.Fatal(err)
	}
	var plan struct {
		Planned struct {
			Root struct {
				Resources []struct {
					Address string
					Values  struct{ Objects map[string]string }
				}
			} `json:"root_module"`
		} `json:"planned_values"`
	}
	if err := json.Unmarshal([]byte(shown.Stdout), &plan); err != nil {
		w.Fatal(err)
	}
	var got struct{ Spec any }
	var want any
	for _, resource := range plan.Planned.Root.Resources {
		if resource.Address == "component.monitoring" {
			// The cluster does not serve the type, so the id lacks the namespace.
			rule := resource.Values.Objects["PrometheusRule.monitoring.coreos.com/components"]
			if err := json.Unmarshal([]byte(rule), &got); err != nil {
				w.Fatalf("%v in %q", err, rule)
			}
		}
	}
	if err := yaml.Unmarshal([]byte(ruleFile), &want); err != nil {
		w.Fatal(err)
	}
	if diff := cmp.Diff(want, got.Spec); diff != "" {
		w.Errorf("the PrometheusRule has other rules than the ConfigMap (-want +got):\n%s", diff)
	}
}

// fileOf returns a file of a ConfigMap.
func fileOf(t *testing.T, object unstructured.Unstructured, name string) string {
	t.Helper()
	text, found, err := unstructured.NestedString(object.Object, "data", name)
	if err != nil || !found {
		t.Fatalf("there is no file %s: %v", name, err)
	}
	return text
}

// argumentsOf returns the arguments of the container of a Deployment.
func argumentsOf(t *testing.T, deployment unstructured.Unstructured) []string {
	t.Helper()
	containers, _, err := unstructured.NestedSlice(deployment.Object, "spec", "template", "spec", "containers")
	if err != nil || len(containers) != 1 {
		t.Fatalf("the containers are %v, %v", containers, err)
	}
	arguments, _, err := unstructured.NestedStringSlice(containers[0].(map[string]any), "args")
	if err != nil {
		t.Fatal(err)
	}
	return arguments
}
