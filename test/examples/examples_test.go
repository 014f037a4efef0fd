// Package examples_test runs every example of the folder examples/ with the real Terraform CLI.
// An example is tested by existing: see test/README.md for what it consists of.
package examples_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/live"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

const (
	root    = "../.."
	manager = "terraform-provider-component"
	// cleanupTimeout bounds the requests after a test, whose context has ended by then.
	cleanupTimeout = 5 * time.Minute
)

func TestExamples(t *testing.T) {
	testneed.Acceptance(t)
	terraform, err := tfcli.Path()
	if err != nil {
		t.Fatal(err)
	}
	kubeconfig := testcluster.Kubeconfig(t)
	providerDir := t.TempDir()
	if err := tfcli.BuildProvider(t.Context(), root, providerDir); err != nil {
		t.Fatal(err)
	}
	mains, err := filepath.Glob(root + "/examples/*/main.tf")
	if err != nil || len(mains) == 0 {
		t.Fatalf("no examples found: %v", err)
	}
	for _, main := range mains {
		source := filepath.Dir(main)
		t.Run(filepath.Base(source), func(t *testing.T) {
			if stories[filepath.Base(source)] != nil {
				testneed.Slow(t)
			}
			t.Parallel()
			e := newExample(t, source, terraform, providerDir, kubeconfig)
			e.run()
		})
	}
}

// stories are what some examples promise beyond what is true for all. Each begins with the applied
// change, and returns the components that there are in the end.
var stories = map[string]func(e *example) []component{
	"pipeline":      pipelineStory,
	"patch":         patchStory,
	"cloud-cluster": cloudStory,
	"argo-cd":       argoCDStory,
}

// withChange is the argument that gives a command the change of an example.
const withChange = "-var-file=change.tfvars"

// An example is one folder of examples/, copied to where Terraform may leave its files.
type example struct {
	t          *testing.T
	name       string
	ctx        context.Context
	work       string // the path of dir
	dir        *tfcli.Dir
	cluster    *live.Cluster
	kubeconfig string
	namespace  string
	variables  []string
	changes    map[string]string
}

func newExample(t *testing.T, source, terraform, providerDir, kubeconfig string) *example {
	t.Helper()
	work := t.TempDir()
	if err := os.CopyFS(work, os.DirFS(source)); err != nil {
		t.Fatal(err)
	}
	dir, err := tfcli.New(work, terraform, providerDir)
	if err != nil {
		t.Fatal(err)
	}
	cluster, err := live.Connect(kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	e := &example{
		t: t, name: filepath.Base(source), ctx: t.Context(), work: work, dir: dir, cluster: cluster, kubeconfig: kubeconfig,
		namespace: fmt.Sprintf("example-%s-%04x", filepath.Base(source), rand.IntN(1<<16)),
	}
	e.variables = []string{"-var=kubeconfig=" + kubeconfig, "-var=namespace=" + e.namespace}
	t.Cleanup(e.removeNamespace)
	e.serve()
	main, err := os.ReadFile(filepath.Join(source, "main.tf"))
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(main), "\nmodule ") {
		e.terraform(0, "get")
	}
	if strings.Contains(string(main), `variable "registry"`) {
		e.variables = append(e.variables, "-var=registry="+publish(t, work))
	}
	e.changes = expectedChanges(t, filepath.Join(source, "change.tfvars"), e.namespace)
	return e
}

// run tells the story of an example: it is created, nothing is left to do, one thing is changed,
// and it is destroyed.
func (e *example) run() {
	components := e.apply()
	e.expectEmptyPlan()

	before := e.settled(components)
	e.apply()
	e.expectUntouched(before, e.settled(components))
	e.expectSameState()

	e.expectPlan(e.changes, withChange)
	components = e.apply(withChange)
	e.expectEmptyPlan(withChange)
	if more := stories[e.name]; more != nil {
		components = more(e)
	}

	e.terraform(0, e.withVariables("destroy", "-auto-approve", withChange)...)
	for _, c := range components {
		for _, object := range e.objects(c) {
			e.t.Errorf("destroy left %s", live.ID(&object))
		}
	}
}

// terraform runs a command that has to end with the exit code given, and returns what it printed.
func (e *example) terraform(exitCode int, args ...string) string {
	e.t.Helper()
	result, err := e.dir.Run(e.ctx, args...)
	if err != nil {
		e.t.Fatalf("terraform %s: %v", args[0], err)
	}
	if result.ExitCode != exitCode {
		e.t.Fatalf("terraform %s: exit code %d, want %d\n%s%s", strings.Join(args, " "), result.ExitCode, exitCode, result.Stdout,
			result.Stderr)
	}
	return result.Stdout
}

func (e *example) withVariables(command string, args ...string) []string {
	return slices.Concat([]string{command, "-no-color", "-input=false"}, e.variables, args)
}

// component is the part of a component's state that the test needs.
type component struct {
	Namespace string            `json:"namespace"`
	Name      string            `json:"name"`
	Status    string            `json:"status"`
	Revision  int64             `json:"revision"`
	Changes   map[string]string `json:"changes"`
	Objects   map[string]string `json:"objects"`
	// Source and ProviderData are only read from the states of earlier releases.
	Source struct {
		Files map[string]string `json:"files"`
	} `json:"source"`
	ProviderData *struct {
		Changes map[string]string `json:"changes"`
	} `json:"provider_data"`
}

// apply applies the example, and returns its components.
func (e *example) apply(args ...string) []component {
	e.t.Helper()
	e.terraform(0, e.withVariables("apply", append(args, "-auto-approve")...)...)
	return e.components()
}

// components returns the components in the state, all of which have to be Ready or Stopped.
func (e *example) components() []component {
	e.t.Helper()
	var state struct {
		Resources []struct {
			Type      string `json:"type"`
			Instances []struct {
				Attributes json.RawMessage `json:"attributes"`
			} `json:"instances"`
		} `json:"resources"`
	}
	e.readState(&state)
	var components []component
	for _, resource := range state.Resources {
		if resource.Type != "component" {
			continue
		}
		for _, instance := range resource.Instances {
			var c component
			e.decode(&c, string(instance.Attributes))
			if c.ProviderData != nil {
				c.Changes = c.ProviderData.Changes
			}
			if c.Status != "Ready" && c.Status != "Stopped" || len(c.Objects) == 0 {
				e.t.Fatalf("component %s/%s has status %s and %d objects", c.Namespace, c.Name, c.Status, len(c.Objects))
			}
			components = append(components, c)
		}
	}
	return components
}

// readState reads the state from its file, which is much faster than a command of the CLI.
func (e *example) readState(into any) {
	e.t.Helper()
	text, err := os.ReadFile(filepath.Join(e.work, "terraform.tfstate"))
	if err != nil {
		e.t.Fatal(err)
	}
	e.decode(into, string(text))
}

func (e *example) decode(into any, text string) {
	e.t.Helper()
	if err := json.Unmarshal([]byte(text), into); err != nil {
		e.t.Fatalf("%v in %.200s", err, text)
	}
}

func (e *example) expectEmptyPlan(args ...string) {
	e.t.Helper()
	e.terraform(0, e.withVariables("plan", append(args, "-detailed-exitcode")...)...)
}

// expectPlan compares the changes of objects that a plan announces. It returns what the plan says.
func (e *example) expectPlan(want map[string]string, args ...string) string {
	e.t.Helper()
	got, said := e.plan(args...)
	if !maps.Equal(got, want) {
		e.t.Errorf("the plan shows\n%s\ninstead of\n%s", describe(got), describe(want))
	}
	return said
}

func (e *example) plan(args ...string) (changes map[string]string, said string) {
	e.t.Helper()
	said = e.terraform(2, e.withVariables("plan", append(args, "-detailed-exitcode", "-out=change.tfplan")...)...)
	var plan struct {
		ResourceChanges []struct {
			Type   string `json:"type"`
			Change struct {
				Before, After struct {
					Objects map[string]string `json:"objects"`
					Changes map[string]string `json:"changes"`
				}
			} `json:"change"`
		} `json:"resource_changes"`
	}
	e.decode(&plan, e.terraform(0, "show", "-json", "change.tfplan"))
	changes = map[string]string{}
	for _, resource := range plan.ResourceChanges {
		if resource.Type == "component" {
			maps.Copy(changes, e.objectChanges(resource.Change.Before.Objects, resource.Change.After.Objects))
			for id, text := range resource.Change.After.Changes {
				if changes[id] != "" && strings.HasPrefix(e.changes[id], "updated ") {
					changes[id] = text
				}
			}
		}
	}
	return changes, said
}

// settled returns the live objects of components, once nothing writes to them any more. It waits for
// objects that the cluster does not list yet: a new type is served before discovery names it.
func (e *example) settled(components []component) map[string]unstructured.Unstructured {
	e.t.Helper()
	read := func() (objects map[string]unstructured.Unstructured, missing []string) {
		objects = map[string]unstructured.Unstructured{}
		for _, c := range components {
			for _, object := range e.objects(c) {
				objects[live.ID(&object)] = object
			}
			for id := range c.Objects {
				// A patched object has no marks. The story of its example reads it.
				if _, ok := objects[id]; !ok && !strings.HasPrefix(c.Changes[id], "patched") {
					missing = append(missing, id)
				}
			}
		}
		return objects, missing
	}
	objects, missing := read()
	for start := time.Now(); ; {
		time.Sleep(time.Second)
		if len(missing) > 0 && time.Since(start) > time.Minute {
			e.t.Fatalf("%v are not in the cluster", missing)
		}
		again, still := read()
		if len(still) == 0 && maps.EqualFunc(objects, again, func(a, b unstructured.Unstructured) bool {
			return a.GetResourceVersion() == b.GetResourceVersion()
		}) {
			return again
		}
		objects, missing = again, still
	}
}

func (e *example) objects(c component) []unstructured.Unstructured {
	e.t.Helper()
	objects, err := e.cluster.Objects(e.ctx, c.Namespace, c.Name)
	if err != nil {
		e.t.Fatal(err)
	}
	return objects
}

// expectUntouched fails for every object that another resource version has, unless a controller
// wrote it and the provider did not.
func (e *example) expectUntouched(before, after map[string]unstructured.Unstructured) {
	e.t.Helper()
	for id, object := range after {
		old := before[id]
		if old.GetResourceVersion() == object.GetResourceVersion() {
			continue
		}
		if ours(&old) == ours(&object) && len(object.GetManagedFields()) > 1 {
			continue
		}
		e.t.Errorf("the second apply wrote %s", id)
	}
}

// ours returns what the provider's entry in the managed fields of an object says.
func ours(object *unstructured.Unstructured) string {
	for _, entry := range object.GetManagedFields() {
		if entry.Manager == manager {
			return entry.String()
		}
	}
	return ""
}

var namespaces = schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}

func (e *example) removeNamespace() {
	ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
	defer cancel()
	if err := e.cluster.Dynamic.Resource(namespaces).Delete(ctx, e.namespace, metav1.DeleteOptions{}); err != nil {
		e.t.Logf("delete namespace %s: %v", e.namespace, err)
	}
}
