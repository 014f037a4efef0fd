package preview

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestAdoptionsArePlannedValues(t *testing.T) {
	var cannotTell decide.Change
	cannotTell.AtPlan.Takeover.CreateOrAdopt = true
	for name, c := range map[string]struct {
		entry, approved string
		change          *decide.Change
		// want is empty for an entry that is known only at apply.
		want string
	}{
		"an object that does not exist": {entry: "created (2)", change: decide.Assuming(decide.Create, decide.Change{}), want: "created (2)"},
		"an object that exists":         {entry: "created (2)", change: decide.Assuming(decide.Adopt, decide.Change{}), want: "adopted (2)"},
		"a shared definition":           {entry: "created (2)", change: decide.Assuming(decide.Keep, decide.Change{}), want: "created (2)"},
		"the plan cannot tell":          {entry: "created (2)", change: decide.Assuming(decide.Create, cannotTell)},
		"an object of an earlier apply": {
			entry: "created (1)", change: decide.Assuming(decide.Adopt, cannotTell), want: "created (1)",
		},
		"an object that was deleted since the plan": {
			entry: "created (2)", approved: "adopted (2)", change: decide.Assuming(decide.Create, cannotTell), want: "adopted (2)",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.change.Want = &component.Want{Key: "a"}
			before := Planned{Apply: 2, State: record.State{Changes: map[string]string{"a": c.entry}}}
			after := before.WithAdoptions([]*decide.Change{c.change}, map[string]string{"a": c.approved})
			if diff := cmp.Diff([]string{c.entry, c.want}, []string{before.Changes["a"], after.KnownChanges()["a"]}); diff != "" {
				t.Error(diff)
			}
		})
	}
}
