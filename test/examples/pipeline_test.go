package examples_test

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// pipelineStory shows what the README of the example promises. That the platform team changes one
// field of each streamlet is what the change of the example has shown.
func pipelineStory(e *example) []component {
	topics := schema.GroupVersionResource{Group: "kafka.strimzi.io", Version: "v1", Resource: "kafkatopics"}
	e.merge(topics, "orders", `{"spec": {"partitions": 12}}`)

	// One streamlet is changed, one is removed, one is added, and one stays. So does the topic that
	// somebody has altered.
	e.edit("main.tf", "5000 EUR", "9000 EUR")
	e.edit("main.tf", "    bill     =", "    ship     =")
	id := func(kind, name string) string { return kind + "/" + e.namespace + "/" + name }
	said := e.expectPlan(map[string]string{
		id("Secret", "validate"):          "~ data.MAX_AMOUNT",
		id("Deployment.apps", "validate"): "~ spec.template.metadata.annotations.terraform-provider-component/secret-hash",
		id("Secret", "bill"):              "-", id("Deployment.apps", "bill"): "-",
		id("Secret", "ship"): "+", id("Deployment.apps", "ship"): "+",
	}, withChange)
	if !strings.Contains(said, ".spec.partitions: 12 -> 6") {
		e.t.Errorf("the plan does not say how the topic differs:\n%s", said)
	}
	validate, collect := e.pod("validate"), e.pod("collect")
	audit := testcluster.OpenAudit(e.t, e.kubeconfig)
	e.apply(withChange)
	e.expectEmptyPlan(withChange)
	if touched := audit.Writes(e.t, e.writes("kafkatopics.kafka.strimzi.io", "")); len(touched) > 0 {
		e.t.Errorf("a topic was altered: %v", touched)
	}
	if e.pod("validate") == validate {
		e.t.Error("the streamlet with a new configuration has not restarted")
	}
	if e.pod("collect") != collect {
		e.t.Error("a streamlet has restarted, although its configuration is the same")
	}

	// A reset runs when the old pods are gone, which takes some time.
	old := e.pod("validate")
	e.merge(pods, old, `{"metadata": {"annotations": {"cluster.test/gone-after": "3s"}}}`)
	e.edit("main.tf", `config = { MAX`, `reset = "first", config = { MAX`)
	audit = testcluster.OpenAudit(e.t, e.kubeconfig)
	e.apply(withChange)
	e.expectEmptyPlan(withChange)
	var order []string
	for _, write := range audit.Writes(e.t, func(w testcluster.Write) bool {
		return e.writes("pods", old)(w) && w.Verb == "delete" || e.writes("jobs.batch", "")(w) && w.Verb != "delete"
	}) {
		order = append(order, write.Resource)
	}
	order = slices.Compact(order)
	if !slices.Equal(order, []string{"pods", "jobs.batch"}) {
		e.t.Errorf("the reset and the end of the old pod are in the order %v", order)
	}

	// It runs once for each request, whatever else changes.
	e.edit("main.tf", "pause:3.9", "pause:3.10")
	e.edit("main.tf", `    collect  = {`, `    collect  = { reset = "first",`)
	audit = testcluster.OpenAudit(e.t, e.kubeconfig)
	components := e.apply(withChange)
	e.expectEmptyPlan(withChange)
	resets := map[string]int{}
	for _, write := range audit.Writes(e.t, e.writes("jobs.batch", "")) {
		resets[write.Verb+" "+write.Name]++
	}
	if want := map[string]int{"patch collect-reset": 1}; !maps.Equal(resets, want) {
		e.t.Errorf("the resets are %v, want %v", resets, want)
	}

	// The streamlet starts after a failed reset, and Terraform warns.
	e.edit("pipeline/streamlet/streamlet.yaml", "    spec:\n      restartPolicy", "    metadata: {annotations: {cluster.test/fail: exit}}\n    spec:\n      restartPolicy")
	e.edit("main.tf", `reset = "first", config`, `reset = "second", config`)
	said = e.terraform(0, e.withVariables("apply", "-auto-approve", withChange)...)
	if !strings.Contains(said, "The reset of validate has failed") {
		e.t.Errorf("the apply does not warn:\n%s", said)
	}
	e.pod("validate")

	// The plan refuses a port without a topic.
	e.edit("main.tf", `out = "orders"`, `out = "odrers"`)
	refused, err := e.dir.Run(e.ctx, e.withVariables("plan", withChange)...)
	if err != nil || !strings.Contains(refused.Stderr, "collect.out (odrers)") {
		e.t.Fatalf("the plan does not refuse the port: %v, %+v", err, refused)
	}
	e.edit("main.tf", "odrers", "orders")
	return components
}

var pods = schema.GroupVersionResource{Version: "v1", Resource: "pods"}

// pod returns the name of the only pod of a streamlet, once the former ones are gone.
func (e *example) pod(streamlet string) (name string) {
	e.t.Helper()
	selector := metav1.ListOptions{LabelSelector: "app.kubernetes.io/name=" + streamlet}
	err := wait.PollUntilContextCancel(e.ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		list, err := e.cluster.Dynamic.Resource(pods).Namespace(e.namespace).List(ctx, selector)
		if err != nil || len(list.Items) != 1 {
			return false, err
		}
		name = list.Items[0].GetName()
		return true, nil
	})
	if err != nil {
		e.t.Fatalf("the pod of %s: %v", streamlet, err)
	}
	return name
}

// writes selects the requests that wrote objects of the namespace: all of a resource, or the one with the
// given name.
func (e *example) writes(resource, name string) func(testcluster.Write) bool {
	return func(w testcluster.Write) bool {
		return w.Namespace == e.namespace && w.Resource == resource && (name == "" || w.Name == name) && !w.DryRun && w.Code < 300
	}
}

// merge changes a live object as somebody else would.
func (e *example) merge(resource schema.GroupVersionResource, name, patch string) {
	e.t.Helper()
	_, err := e.cluster.Dynamic.Resource(resource).Namespace(e.namespace).Patch(e.ctx, name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	if err != nil {
		e.t.Fatal(err)
	}
}

// edit changes a file of the configuration.
func (e *example) edit(name, old, replacement string) {
	e.t.Helper()
	path := filepath.Join(e.work, name)
	text, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(text), old) {
		e.t.Fatalf("%s does not contain %q: %v", name, old, err)
	}
	if err := os.WriteFile(path, []byte(strings.ReplaceAll(string(text), old, replacement)), 0o600); err != nil {
		e.t.Fatal(err)
	}
}
