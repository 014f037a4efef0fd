package display

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestViewHidesLiveValues(t *testing.T) {
	const hidden = "     .data.login: (sensitive) -> (removed)"
	live, predicted := parsed(t, "{data: {login: hunter2}}"), parsed(t, "{data: {}}")
	for name, test := range map[string]struct {
		object   component.Want
		recorded string
		privacy  diff.Privacy
		want     string
	}{
		"nothing is secret":            {recorded: `{"data":{"login":"(ignored once created)"}}`, want: `     .data.login: "hunter2" -> (removed)`},
		"the object is a Secret":       {object: component.Want{ID: object.ID{Kind: "Secret"}}, want: hidden},
		"the manifest masks the field": {object: component.Want{Secrets: map[string]bool{"/data": false}}, want: hidden},
		"the record has masked it":     {recorded: `{"data":{"login":"(sensitive, v1)"}}`, want: hidden},
		"a pattern matches it":         {privacy: diff.Privacy{Pointers: []string{"/*/login"}}, want: hidden},
		"it contains a password":       {privacy: diff.Privacy{IsSecret: redact.New("hunter2").Finds}, want: hidden},
		"no values are printed":        {privacy: diff.Privacy{NoValues: true}, want: "     .data.login: removed"},
	} {
		t.Run(name, func(t *testing.T) {
			view := ViewOf(component.OwnerLabels{}, &decide.Change{Want: &test.object, Recorded: &record.Item{Planned: test.recorded}, Privacy: test.privacy})
			got := append(view.Differences(live, predicted), view.FieldDifferences(fieldpath.NewSet(fieldpath.MakePathOrDie("data", "login")), live,
				predicted)...)
			if diff := cmp.Diff([]string{test.want, test.want}, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestViewHidesTheKeyOfAnItemAtAnyIndex(t *testing.T) {
	view := ViewOf(component.OwnerLabels{}, &decide.Change{Want: &component.Want{}, Privacy: diff.Privacy{Pointers: []string{"/users/0/name"}}})
	set := fieldpath.NewSet(fieldpath.MakePathOrDie("users", fieldpath.KeyByFields("name", "hunter2"), "name"))
	got := view.FieldDifferences(set, parsed(t, "users: [{name: a}, {name: hunter2}]"), parsed(t, "users: [{name: a}]"))
	if diff := cmp.Diff([]string{`     .users[(sensitive)]: {"name":"(sensitive)"} -> (removed)`}, got); diff != "" {
		t.Error(diff)
	}
}

func TestViewComparesCRDs(t *testing.T) {
	definition := func(scope, version string) string {
		return "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, spec: {scope: " + scope +
			", versions: [{name: v1, " + version + "}]}}"
	}
	const text, number = "schema: {type: string}", "schema: {type: number}"
	for name, test := range map[string]struct{ after, want string }{
		"equal ones have no line":             {definition("Cluster", text), ""},
		"a field beside equal versions shows": {definition("Namespaced", text), ".spec.scope:"},
		"another schema shows":                {definition("Cluster", number), ".spec.versions"},
		"a field beside an equal schema":      {definition("Cluster", text+", served: true"), ".spec.versions"},
	} {
		t.Run(name, func(t *testing.T) {
			live := parsed(t, definition("Cluster", text))
			view := ViewOf(component.OwnerLabels{}, &decide.Change{Want: &component.Want{}})
			got := strings.TrimSpace(strings.Join(view.Differences(live, parsed(t, test.after)), "\n"))
			if !strings.HasPrefix(got, test.want) || (got == "") != (test.want == "") {
				t.Errorf("got %q, want a line about %q", got, test.want)
			}
			if diff := cmp.Diff(parsed(t, definition("Cluster", text)), live); diff != "" {
				t.Errorf("the live object has changed: %s", diff)
			}
		})
	}
}
