package dependency

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestCyclesAmongPlannedComponents(t *testing.T) {
	for name, c := range map[string]struct {
		planned map[string][]string
		want    []string
	}{
		"a chain":           {map[string][]string{"n/b": {"n/c"}, "n/c": nil}, nil},
		"two components":    {map[string][]string{"n/b": {"n/a"}}, []string{"n/a", "n/b", "n/a"}},
		"behind a dead end": {map[string][]string{"n/b": {"n/c", "n/d"}, "n/c": nil, "n/d": {"n/a"}}, []string{"n/a", "n/b", "n/d", "n/a"}},
		"a cycle of others": {map[string][]string{"n/b": {"n/c"}, "n/c": {"n/b"}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			peers := &session.Peers{}
			for name, needs := range c.planned {
				peers.Dependencies.Store(name, needs)
			}
			a := component.Component{Namespace: "n", Name: "a"}
			a.Dependencies = []component.Identity{{Namespace: "n", Name: "b"}}
			got, err := findCycle(t.Context(), nil, peers, a)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWhoPreventsADeletion(t *testing.T) {
	for name, c := range map[string]struct {
		ofA, ofB         []string
		phase            record.Phase
		awaited, staying int
	}{
		"a dependent":                        {nil, []string{"n/a"}, record.Ready, 1, 1},
		"a dependent that is being deleted":  {nil, []string{"n/a"}, record.Deleting, 1, 0},
		"a dependent that waits for its own": {nil, []string{"n/a"}, record.DeletionPending, 1, 0},
		"a dependency":                       {[]string{"n/b"}, nil, record.Ready, 0, 0},
		"a member of the same cycle":         {[]string{"n/b"}, []string{"n/a"}, record.Ready, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			got := dependents(component.Identity{Namespace: "n", Name: "a"}, nil, []record.Header{
				{Namespace: "n", Name: "a", Dependencies: c.ofA}, {Namespace: "n", Name: "b", Dependencies: c.ofB, Phase: c.phase},
			})
			if diff := cmp.Diff([]int{c.awaited, c.staying}, []int{len(got), len(notBeingDeleted(got))}); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWhoPreventsADeletionWithoutARecord(t *testing.T) {
	headers := []record.Header{
		{Namespace: "n", Name: "b", Dependencies: []string{"n/a"}},
		{Namespace: "n", Name: "c", Dependencies: []string{"n/b"}},
	}
	for name, c := range map[string]struct {
		ofA  []string
		want int
	}{
		"a dependent":                {nil, 1},
		"a member of the same cycle": {[]string{"n/b"}, 0},
		"a member of a longer cycle": {[]string{"n/c"}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			got := dependents(component.Identity{Namespace: "n", Name: "a"}, c.ofA, headers)
			if diff := cmp.Diff(c.want, len(got)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
