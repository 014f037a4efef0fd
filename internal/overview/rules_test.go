package overview

import (
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestANarrowerRoleGainsNothing(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	// The first choice of each field includes the others.
	choices := []struct {
		field  string
		values []any
	}{
		{"apiGroups", []any{[]any{"*"}, []any{""}, []any{"apps", "batch"}}},
		{"resources", []any{[]any{"*"}, []any{"secrets", "pods/exec"}, []any{"*/scale"}}},
		{"resourceNames", []any{nil, []any{"a"}, []any{"a", "b"}}},
		{"verbs", []any{[]any{"*"}, []any{"get"}, []any{"get", "delete"}}},
	}
	for range 500 {
		var wide, narrow []any
		for range 1 + random.IntN(3) {
			was, is := map[string]any{}, map[string]any{}
			for _, choice := range choices {
				is[choice.field] = choice.values[random.IntN(len(choice.values))]
				was[choice.field] = []any{is[choice.field], choice.values[0]}[random.IntN(2)]
			}
			wide, narrow = append(wide, was), append(narrow, is)
		}
		before, after := map[string]any{"rules": wide}, map[string]any{"rules": narrow}
		if gained, lost, kept := compareRoles(before, after); len(gained) > 0 || len(kept) > 0 && len(lost) == 0 {
			t.Fatalf("from %v to %v: gains %v, loses %v, keeps %v", wide, narrow, gained, lost, kept)
		}
	}
}

func TestANarrowerRoleListsWhatItKeeps(t *testing.T) {
	c := complete(t, update(role, "{rules: [{apiGroups: [''], resources: [secrets], verbs: ['*']}]}",
		"{rules: [{apiGroups: [''], resources: [secrets, pods], resourceNames: [a], verbs: [get]}]}"), diff.Privacy{})
	want := []diff.Line{{Sign: "+", Text: "pods named a: get"}, {Sign: "-", Text: "secrets: *"}, {Sign: " ", Text: "keeps secrets named a: get"}}
	if diff := cmp.Diff(want, c.Permissions(role).Lines()); diff != "" {
		t.Error(diff)
	}
}

func TestEventsAndLeasesComeLast(t *testing.T) {
	c := complete(t, update(role, "{}", `{rules: [
  {apiGroups: ['', events.k8s.io], resources: [events], verbs: [create]}, {apiGroups: [coordination.k8s.io], resources: [leases], verbs: ['*']},
  {apiGroups: [shop.example], resources: [leases], verbs: [get]}, {apiGroups: [''], resources: [pods], verbs: [delete]}]}`), diff.Privacy{})
	var got []string
	for _, line := range c.Permissions(role).Lines() {
		got = append(got, line.Text)
	}
	want := []string{"pods: delete", "leases in shop.example: get", "events: create", "leases in coordination.k8s.io: *", "events in events.k8s.io: create"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
