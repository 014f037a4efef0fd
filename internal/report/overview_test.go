package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// upgrade returns the report about a new version, with the given details and a marked value.
func upgrade(t *testing.T, details, secret string) *Report {
	t.Helper()
	const role, widgets = "Role.rbac.authorization.k8s.io/shop/app", "CustomResourceDefinition.apiextensions.k8s.io/widgets.a.io"
	at := func(version string) map[string]any {
		objects := texts{
			"Service/shop/a": `{"metadata":{"labels":{"chart":"V"}}}`, "Service/shop/b": `{"metadata":{"labels":{"chart":"V"}}}`,
			"Pod/shop/web": `{"metadata":{"labels":{"chart":"V"}},"spec":{"containers":[{"name":"a","image":"example/web:V"}]}}`,
			role:           `{"rules":[{"apiGroups":[""],"resources":["podsV"],"verbs":["get"]}]}`,
			widgets:        `{"spec":{"versions":[{"name":"v1","schema":"digest V"}]}}`,
		}
		changes := texts{}
		for id := range objects {
			objects[id], changes[id] = strings.ReplaceAll(objects[id], "V", version), "created (1)"
			if version == "2" && id[0] != 'S' {
				changes[id] = "updated (2)"
			}
		}
		if version == "1" {
			objects["A/gone"], objects["A/stays"] = "{}", "{}"
		}
		return map[string]any{
			"namespace": "shop", "objects": objects, "changes": changes, "artifact": texts{"revision": version}, "details": details, "values": secret,
		}
	}
	return planOf(t, []string{"update"}, map[string]any{"before": at("1"), "after": at("2"), "after_sensitive": map[string]any{"values": true}})
}

const upgradeDetails = `A/stays: leaves the component, but stays in the cluster
CustomResourceDefinition.apiextensions.k8s.io/widgets.a.io
  .spec.versions[v1].schema:
    stricter: .spec.size
    added: 2 fields
pre-upgrade hook: Job.batch/shop/migrate
`

func TestAnUpgradeHasAnOverviewAndFoldsLabels(t *testing.T) {
	r := upgrade(t, upgradeDetails, "hunter2")
	c := r.Components[0]
	c.Objects = c.Rows()
	const want = `Overview: version 1 -> 2
Deleted: A gone
Left in the cluster: A stays
Images:
  Pod web: example/web 1 -> 2
Permissions:
  Role app: + pods2: get; - pods1: get
CRDs: 1 changed
  schemas get stricter: widgets (1)
  schemas get 2 new fields
Only new version labels: 2 objects
Hooks:
  pre-upgrade: Job migrate
delete A/gone
leave in the cluster A/stays
update CustomResourceDefinition.apiextensions.k8s.io/widgets.a.io
.spec.versions[v1].schema  stricter: .spec.size  added: 2 fields
update Pod/shop/web
.spec.containers[a].image -"example/web:1" +"example/web:2"
update Role.rbac.authorization.k8s.io/shop/app
permissions +pods2: get -pods1: get
update 2 objects version labels
Version labels of 3 objects: chart "1" -> "2"`
	if diff := cmp.Diff(want, strings.Join(append(c.Overview, described(c), c.Labels), "\n")); diff != "" {
		t.Error(diff)
	}
	for _, text := range []string{r.Markdown(CommentLimit), page(t, r)} {
		for _, part := range []string{"Left in the cluster: A stays", "Version labels of 3 objects"} {
			if !strings.Contains(text, part) {
				t.Errorf("%q is missing:\n%s", part, text)
			}
		}
	}
}

func TestAnObjectThatIsAlreadyGoneIsNoDeletion(t *testing.T) {
	c := upgrade(t, "A/gone: leaves the component, and is already gone\n", "hunter2").Components[0]
	text := strings.Join(append(c.Overview, described(c)), "\n")
	if strings.Contains(text, "gone") || !strings.Contains(text, "Deleted: A stays") {
		t.Errorf("expected only the deletion of A/stays:\n%s", text)
	}
}

// The provider cannot know these marks, so "details" has the values.
func TestTheOverviewHidesMarkedValues(t *testing.T) {
	for secret, part := range map[string]string{"example/web:2": "example/web", "pods2": "pods2", ".spec.size": "spec.size"} {
		r := upgrade(t, upgradeDetails, secret)
		if text := r.Markdown(CommentLimit) + page(t, r); strings.Contains(text, part) || !strings.Contains(text, "Overview:") {
			t.Errorf("expected an overview without %q:\n%s", part, text)
		}
	}
}

func TestTheOverviewIsThatOfThePlan(t *testing.T) {
	const (
		pod     = `{"spec":{"containers":[{"name":"a","image":"example/web:2"}]}}`
		planned = "Overview: 2 to create\nImages:\n  Pod db: example/db:7 (new)\n  Pod web: example/web:2 (new)"
		body    = "\nImages:\n  Pod web: %s (new)\nKnown after apply: Pod db"
		built   = "Overview: 2 to create" + body
		// Only the provider's text has the counts.
		uncounted = "Overview:" + body
	)
	former := state(texts{"Secret/default/a": "created (1)"}, texts{"Secret/default/a": "{}", "Pod/default/web": strings.Replace(pod, ":2", ":1", 1)})
	for name, test := range map[string]struct {
		before                map[string]any
		planned, secret, want string
	}{
		"a create":                   {planned: planned, secret: "hunter2", want: planned},
		"a replacement":              {before: former, planned: planned, secret: "hunter2", want: planned},
		"the text is unknown":        {secret: "hunter2", want: fmt.Sprintf(uncounted, "example/web:2")},
		"a replacement without text": {before: former, secret: "hunter2", want: fmt.Sprintf(uncounted, "example/web:2")},
		"a marked image":             {planned: planned, secret: "example/web:2", want: fmt.Sprintf(built, "(sensitive)")},
		"a marked image in an unknown object": {
			planned: planned, secret: "example/db:7@sha256:0f", want: fmt.Sprintf(built, "example/web:2"),
		},
	} {
		t.Run(name, func(t *testing.T) {
			actions := []string{"create"}
			if test.before != nil {
				actions = []string{"delete", "create"}
			}
			r := planOf(t, actions, map[string]any{
				"before": test.before,
				"after": map[string]any{
					"namespace": "default", "what_changes": test.planned, "values": test.secret,
					"changes": texts{"Pod/default/web": "created (1)", "Pod/default/db": "created (1)"}, "objects": texts{"Pod/default/web": pod},
				},
				"after_unknown":   map[string]any{"objects": map[string]any{"Pod/default/db": true}},
				"after_sensitive": map[string]any{"values": true},
			})
			if diff := cmp.Diff(test.want, strings.Join(r.Components[0].Overview, "\n")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestTheOverviewReadsThePolicyForNamespacesInAnySpelling(t *testing.T) {
	for policy, creates := range map[string]bool{"Create": true, "create": true, "DoNotCreate": false, "donotcreate": false, "do-not-create": false} {
		after := state(texts{"ConfigMap/shop/a": "created (1)"}, texts{"ConfigMap/shop/a": "{}"})
		after["namespace"], after["missing_namespaces_policy"] = "default", policy
		text := planOf(t, []string{"create"}, map[string]any{"after": after}).Markdown(CommentLimit)
		if strings.Contains(text, "created if missing") != creates {
			t.Errorf("%s: want a created namespace: %v, got:\n%s", policy, creates, text)
		}
	}
}

func TestARebuiltOverviewKeepsTheOrder(t *testing.T) {
	const id, order = "Ingress.networking.k8s.io/shop/web", "Order:\n  wave 1 of 2: Job migrate\n  wave 2 of 2: Ingress web"
	r := planOf(t, []string{"create"}, map[string]any{"after_sensitive": map[string]any{"values": true}, "after": map[string]any{
		"namespace": "shop", "objects": texts{id: `{"spec":{"rules":[{"host":"hidden.example"}]}}`}, "changes": texts{id: "created (1)"},
		"values": "hidden.example", "what_changes": "Overview:\nExternal access:\n  Ingress web: hidden.example (new)\n" + order + "\n",
	}})
	if got := strings.Join(r.Components[0].Overview, "\n"); !strings.HasSuffix(got, "  Ingress web: (sensitive) (new)\n"+order) {
		t.Errorf("got:\n%s", got)
	}
}

func TestARowQuotesTheOverviewAboutGeneratedValues(t *testing.T) {
	const api, web, named = "Deployment.apps/default/api", "Deployment.apps/default/web", "generated values in Deployment api and 1 more"
	for lines, want := range map[string]string{
		"Images:\n  Deployment api, web: a 1.1 -> 1.2; each restarts 2 pods\n  Deployment web: b 7 -> 8": "4 pods|b 7 -> 8 and 1 more; " + named,
		"Images: Deployment web: a 1 -> 2; may restart 1 pod":                                            "up to 1 pod|a 1 -> 2; " + named,
		"Restarts:\n  Deployment api, 1 pod: env\n  Deployment web, possibly 2 pods: env":                "up to 3 pods|" + named,
		"Known after apply: Deployment api, web":                                                         "|known after apply: Deployment api and 1 more",
	} {
		unknown := map[string]any{api: true, web: true}
		row := planOf(t, []string{"update"}, map[string]any{
			"before":        state(texts{api: "created (1)", web: "created (1)"}, texts{api: "{}", web: "{}"}),
			"after":         map[string]any{"namespace": "default", "what_changes": "Overview: 2 to update\n" + lines, "objects": texts{}},
			"after_unknown": map[string]any{"objects": unknown, "changes": unknown},
		}).Sections()[0]
		if got := row.RestartedPods() + "|" + row.lookAt(defaultColumns); got != want {
			t.Errorf("%s\ngot %q, want %q", lines, got, want)
		}
	}
}

// The workload has a generated value, so only the planned overview knows its strategy.
func TestTheReportQuotesDowntime(t *testing.T) {
	const db = "StatefulSet.apps/default/db"
	for secret, name := range map[string]string{"hunter2": "orders", "example/db:7": "orders", "orders": "(sensitive)"} {
		unknown := map[string]any{db: true}
		r := planOf(t, []string{"update"}, map[string]any{
			"before": state(texts{db: "created (1)", "A/a": "created (1)"}, texts{db: "{}", "A/a": "{}"}),
			"after": map[string]any{
				"namespace": "default", "objects": texts{}, "values": secret,
				"what_changes": "Overview:\nDowntime: StatefulSet orders, db and 2 more\nImages: StatefulSet db: example/db:7 (new)\n",
			},
			"after_unknown":   map[string]any{"objects": unknown, "changes": unknown},
			"after_sensitive": map[string]any{"values": true},
		})
		text := r.Markdown(CommentLimit)
		expectInOrder(t, text, "deletes A a", "**`downtime: StatefulSet "+name+" and 3 more`**", "Downtime: StatefulSet "+name+", db and 2 more")
		if strings.Contains(text, secret) {
			t.Errorf("the report has %q:\n%s", secret, text)
		}
	}
}
