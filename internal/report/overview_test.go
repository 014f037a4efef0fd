package report

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// upgrade returns the report about a new version, with some facts and a marked value. The provider's overview is unknown.
func upgrade(t *testing.T, facts overview.ObjectFacts, secret string) *Report {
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
			"namespace": "shop", "objects": objects, "changes": changes, "artifact": texts{"revision": version}, "values": secret,
			"report_data": reportData(facts),
		}
	}
	return planOf(t, []string{"update"}, map[string]any{"before": at("1"), "after": at("2"), "after_sensitive": map[string]any{"values": true}})
}

var upgradeFacts = overview.ObjectFacts{
	Deleted: []string{"A/gone"},
	Staying: []string{"A/stays"},
	Hooks:   []overview.Hook{{Event: "pre-upgrade", Key: "Job.batch/shop/migrate"}},
	Schemas: map[string]map[string]overview.Schema{
		"CustomResourceDefinition.apiextensions.k8s.io/widgets.a.io": {"v1": {Stricter: []string{".spec.size"}, Added: 2}},
	},
}

func TestAnUpgradeHasAnOverviewAndFoldsLabels(t *testing.T) {
	r := upgrade(t, upgradeFacts, "hunter2")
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
	c := upgrade(t, overview.ObjectFacts{Deleted: []string{"A/stays"}}, "hunter2").Components[0]
	text := strings.Join(append(c.Overview, described(c)), "\n")
	if strings.Contains(text, "gone") || !strings.Contains(text, "Deleted: A stays") {
		t.Errorf("expected only the deletion of A/stays:\n%s", text)
	}
}

// The provider cannot know these marks, so its facts have the values.
func TestTheOverviewHidesMarkedValues(t *testing.T) {
	for secret, part := range map[string]string{"example/web:2": "example/web", "pods2": "pods2", ".spec.size": "spec.size"} {
		r := upgrade(t, upgradeFacts, secret)
		if text := r.Markdown(CommentLimit) + page(t, r); strings.Contains(text, part) || !strings.Contains(text, "Overview:") {
			t.Errorf("expected an overview without %q:\n%s", part, text)
		}
	}
}

func TestTheOverviewIsThatOfThePlan(t *testing.T) {
	const (
		pod     = `{"spec":{"containers":[{"name":"a","image":"example/web:2"}]}}`
		planned = "Overview: 2 to create\nImages:\n  Pod db: example/db:7 (new)\n  Pod web: example/web:2 (new)"
		built   = "Overview:\nImages:\n  Pod web: example/web:2 (new)\nKnown after apply: Pod db"
	)
	former := state(texts{"Secret/default/a": "created (1)"}, texts{"Secret/default/a": "{}", "Pod/default/web": strings.Replace(pod, ":2", ":1", 1)})
	for name, test := range map[string]struct {
		before                map[string]any
		planned, secret, want string
	}{
		"a create":                   {planned: planned, secret: "hunter2", want: planned},
		"a replacement":              {before: former, planned: planned, secret: "hunter2", want: planned},
		"the text is unknown":        {secret: "hunter2", want: built},
		"a replacement without text": {before: former, secret: "hunter2", want: built},
		"a marked image":             {planned: planned, secret: "example/web:2", want: strings.Replace(planned, "example/web:2", "(sensitive)", 1)},
		"a marked image in an unknown object": {
			planned: planned, secret: "example/db:7@sha256:0f", want: strings.Replace(planned, "example/db:7", "(sensitive)", 1),
		},
	} {
		t.Run(name, func(t *testing.T) {
			actions := []string{"create"}
			if test.before != nil {
				actions = []string{"delete", "create"}
			}
			data := reportData()
			if test.planned != "" {
				data = reportData(overview.Summary{Lines: textLines(test.planned)})
			}
			r := planOf(t, actions, map[string]any{
				"before": test.before,
				"after": map[string]any{
					"namespace": "default", "report_data": data, "values": test.secret,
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

// The workload has a generated value, so only the provider knows its image, its restart and its strategy.
func TestARowHasTheFactsOfAnUnknownObject(t *testing.T) {
	const db = "StatefulSet.apps/default/db"
	summary := overview.Summary{
		Lines:    []string{"Overview: 1 to update", "A line of any wording: StatefulSet orders"},
		Concerns: []overview.Concern{{Risk: overview.RiskDowntime, Text: "downtime: StatefulSet orders"}},
		Restarts: map[string]overview.Entry{db: {Restart: overview.RestartPossible, Pods: "2 pods"}},
	}
	image := overview.Field{Path: ".image", Lines: []diff.Line{{Sign: "-", Text: "db:6"}, {Sign: "+", Text: "db:7"}}}

	for secret, name := range map[string]string{"hunter2": "orders", "orders": "(sensitive)"} {
		unknown := map[string]any{db: true}
		r := planOf(t, []string{"update"}, map[string]any{
			"before": state(texts{db: "created (1)"}, texts{db: "{}"}),
			"after": map[string]any{
				"objects": texts{}, "values": secret,
				"report_data": reportData(summary, overview.FieldFacts{Fields: map[string][]overview.Field{db: {image}}}),
			},
			"after_unknown":   map[string]any{"objects": unknown, "changes": unknown},
			"after_sensitive": map[string]any{"values": true},
		})
		expectInOrder(t, r.Markdown(CommentLimit),
			"up to 2 pods", "**`downtime: StatefulSet "+name+"`**", "any wording: StatefulSet "+name, "- db:6\n+ db:7")
	}
}

// The overview splits an image and a list of addresses, so a search for the input itself would miss them.
func TestAnInputWithItsOwnMarkIsMaskedInTheOverview(t *testing.T) {
	for name, test := range map[string]struct{ was, is, line, want string }{
		"an image":      {"example/web:1", "example/web:2", "Pod web: example/web 1 -> 2", "Pod web: (sensitive)"},
		"a tag":         {"1.4.2", "1.5.0", "Pod web: example/web 1.4.2 -> 1.5.0", "Pod web: example/web (sensitive) -> (sensitive)"},
		"a digest":      {"", "a.example/web@sha256:0123456789abcdef", "Pod web: a.example/web@sha256:0123456789ab (new)", "Pod web: (sensitive)"},
		"a flag":        {"", "--image=example/web:1.2", "Pod web: example/web:1.2 (new)", "Pod web: (sensitive)"},
		"a host":        {"old.example", "new.example", "Ingress web: + new.example; - old.example", "Ingress web: + (sensitive); - (sensitive)"},
		"some networks": {"", "10.1.0.0/16,10.2.0.0/16", "source ranges + 10.1.0.0/16, + 10.2.0.0/16", "source ranges + (sensitive), + (sensitive)"},
	} {
		// Only the new value has the mark.
		r := updateOf(t, `"a":"1"`, `"a":"2"`, func(change, before, after map[string]any) {
			before["values"] = texts{"a": test.was}
			after["values"] = texts{"a": test.is}
			after["report_data"] = reportData(overview.Summary{Lines: []string{test.line}})
			change["after_sensitive"] = map[string]any{"values": map[string]any{"a": true}}
		})
		if got := strings.TrimRight(strings.TrimSuffix(r.Components[0].Overview[0], "(new)"), " "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
