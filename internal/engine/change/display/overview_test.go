package display

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

const (
	roleKey    = "Role.rbac.authorization.k8s.io/shop/app"
	widgetsKey = "CustomResourceDefinition.apiextensions.k8s.io/widgets.example.com"
	getPods    = "{apiGroups: [''], resources: [pods], verbs: [get]}"
	listNodes  = "{apiGroups: [''], resources: [nodes], verbs: [list]}"
)

// changeOf returns the change of one object. An empty manifest means that it does not exist.
func changeOf(t *testing.T, key, before, after string) overview.Change {
	t.Helper()
	objects := func(manifest string) map[string]string {
		if manifest == "" {
			return map[string]string{}
		}
		return canonical(t, map[string]string{key: manifest})
	}
	return overview.Change{Namespace: "shop", Before: objects(before), After: objects(after),
		Privacy: func(string) diff.Privacy { return diff.Privacy{} }}
}

func TestDetailsOfOneObject(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("a,b,c,", 100)
	for name, test := range map[string]struct{ key, before, after, want string }{
		"a role gains a permission": {
			roleKey, "{rules: [" + getPods + "]}", "{rules: [" + listNodes + ", " + getPods + "]}", roleKey + "\n  permissions:\n    + nodes: list\n",
		},
		"a role is new": {roleKey, "", "{rules: [" + getPods + "]}", roleKey + "\n  permissions:\n    + pods: get\n"},
		"rules change places": {
			roleKey, "{rules: [" + getPods + ", " + listNodes + "]}", "{rules: [" + listNodes + ", " + getPods + "]}",
			roleKey + ": permissions: the same, only written differently\n",
		},
		"a masked rule is an ordinary field": {
			roleKey, "{rules: [{verbs: [get]}]}", "{rules: [{verbs: '(sensitive, v1)'}]}",
			roleKey + `: .rules[0].verbs: ["(sensitive)"] -> (sensitive, v1)` + "\n",
		},
		"a pod template gets a version label": {
			"A/a", "{spec: {template: {metadata: {labels: {chart: a}}}}}", "{spec: {template: {metadata: {labels: {chart: b}}}}}",
			`Version labels of 1 object: chart "a" -> "b"` + "\n",
		},
		"a selector is no version label": {
			"A/a", "{spec: {selector: {chart: a}}}", "{spec: {selector: {chart: b}}}", `A/a: .spec.selector.chart: "a" -> "b"` + "\n",
		},
		"a long line changes": {"A/a", "{x: '" + long + "1'}", "{x: '" + long + "2'}", "A/a\n  .x:\n    - …a,b,c,1\"\n    + …a,b,c,2\"\n"},
		"a CRD gains and loses a version": {
			widgetsKey, "{spec: {versions: [{name: v0, served: false}, {name: v1}]}}", "{spec: {versions: [{name: v1}, {name: v2, served: true}]}}",
			widgetsKey + "\n  .spec.versions[v0]: removed\n  .spec.versions[v2]: added\n",
		},
	} {
		if diff := cmp.Diff(test.want, Details(changeOf(t, test.key, test.before, test.after), false)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestEntryFields(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ key, manifest, want string }{
		"version labels are left out":    {"A/a", "{spec: {template: {metadata: {labels: {chart: V}}}, x: V}}", ".spec.x"},
		"unless there is nothing else":   {"A/a", "{spec: {template: {metadata: {labels: {chart: V}}}}}", ".spec.template.metadata.labels.chart"},
		"few fields keep their order":    {"A/a", "{a: V, z: {image: V}}", ".a, .z.image"},
		"an image is not among the rest": {"A/a", "{a: V, b: V, c: V, d: V, z: {image: V}}", ".z.image, .a, .b and 2 more"},
		"rules have no positions":        {roleKey, "{rules: [{verbs: [V]}, {verbs: [V]}]}", ".rules"},
	} {
		c := changeOf(t, test.key, strings.ReplaceAll(test.manifest, "V", "old"), strings.ReplaceAll(test.manifest, "V", "new"))
		if got := EntryFields(test.key, c.Before[test.key], c.After[test.key], diff.Privacy{}); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
