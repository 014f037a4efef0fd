package engine_test

import (
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// Terraform plans twice, and refuses another text the second time. What a template reads from the
// clock may be as it was in one of the plans only.
func TestChangesDoNotDependOnTheClock(t *testing.T) {
	c := component.Component{
		Namespace: "shop", Name: "web",
		Content: component.Content{
			Defaults: componentDefaults(), Values: map[string]any{"any": 1},
			Source: source.Files{"all.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: clock}\ndata: {odd: '{{ mod (now | unixEpoch) 2 }}'}\n" +
				"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settled}\n"},
		},
	}
	plan := func(prior *record.Prior) *preview.Planned {
		t.Helper()
		// An engine keeps what it has rendered.
		plan, err := engine.Offline(engine.Options{}).Plan(t.Context(), c, prior, plan.Options{})
		if err != nil {
			t.Fatal(err)
		}
		maps.DeleteFunc(plan.Preview.Planned.Changes, func(key, _ string) bool { return plan.Preview.Planned.UnknownChange[key] })
		return &plan.Preview.Planned
	}
	created := plan(nil)
	prior := &record.Prior{
		State:   record.State{Objects: created.Objects, Changes: created.Changes, Revision: 1, Status: component.StatusReady},
		Private: record.Private{ManifestDigests: created.ManifestDigests},
	}
	first := plan(prior)
	var second *preview.Planned
	offline := &rig{T: t}
	offline.eventually("a plan shows another second", func() bool {
		second = plan(prior)
		return !maps.Equal(first.Objects, second.Objects)
	})
	if diff := cmp.Diff(first.Changes, second.Changes); diff != "" {
		t.Error(diff)
	}
	if len(second.Changes) != 1 {
		t.Errorf("the plan knows %v, want the object that does not read the clock", second.Changes)
	}
}
