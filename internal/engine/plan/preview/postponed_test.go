package preview

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
)

// A ConfigMap that is not in the manifests any more stays as long as pods may read it.
func TestConfigurationOfRunningPods(t *testing.T) {
	const key, created, kept = "ConfigMap/n/a", "created (1)", "kept for running pods (3)"
	applied := component.Handling{Wait: component.WaitApplied}
	traits := func(postponed bool, policy component.DeletePolicy) record.Traits {
		return record.Traits{Postponed: postponed, DeletePolicy: policy}
	}
	for name, c := range map[string]struct {
		handling component.Handling
		item     record.PrivateItem
		was      string
		// changes says that the component gets a new object, too.
		changes bool
		want    string
		summary string
	}{
		"pods may read it":                 {applied, record.PrivateItem{}, created, true, "kept for running pods (4)", "1 to create"},
		"no pod reads it":                  {applied, record.PrivateItem{Unused: true}, created, true, "", "1 to create, 1 to delete"},
		"the apply waits for the new pods": {component.Handling{}, record.PrivateItem{}, created, true, "", "1 to create, 1 to delete"},
		"its policy keeps it": {applied, record.PrivateItem{Traits: traits(false, component.DeleteOrphan)}, created, true, "",
			"1 to create, 1 to leave in the cluster"},
		"it was kept, and pods may read it": {applied, record.PrivateItem{Traits: traits(true, "")}, kept, true, kept, "1 to create"},
		"it was kept, and no pod reads it": {applied, record.PrivateItem{Traits: traits(true, ""), Unused: true}, kept, true, "",
			"1 to create, 1 to delete"},
		"its deletion is no reason for a change": {applied, record.PrivateItem{Traits: traits(true, ""), Unused: true}, kept, false, kept,
			"nothing to change"},
	} {
		t.Run(name, func(t *testing.T) {
			c.item.Key, c.item.ID = key, key
			prior := &record.Prior{
				State: record.State{Objects: map[string]string{}, Changes: map[string]string{key: c.was}}, Private: record.Private{
					Applies: 3, Inventory: []record.PrivateItem{c.item},
				},
			}
			if !c.item.Postponed {
				prior.Objects[key] = "{}"
			}
			p := Preview{Component: component.Component{Handling: c.handling}, Baseline: record.Baseline{Prior: prior}}
			p.Desired.Rendered = &desired.Rendered{}
			p.Planned.Objects = map[string]string{}
			if c.changes {
				p.Planned.Objects["new"] = "{}"
				p.Desired.Rendered.Wants = []*component.Want{{Key: "new", ID: object.ID{Kind: "ConfigMap", Name: "new"}, Object: &unstructured.Unstructured{}}}
			}
			p.Planned = Describe(p)
			if diff := cmp.Diff([]string{c.want, c.summary}, []string{p.Planned.Changes[key], p.Planned.Summary}); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestTheOverviewNamesAPostponedDeletionOnce(t *testing.T) {
	const key, kept = "ConfigMap/default/old", "kept for running pods (2)"
	for was, want := range map[string]string{"created (1)": "Overview: nothing to change\nDeleted by a later apply: ConfigMap old\n", kept: ""} {
		p := firstPlan(&component.Want{Key: "A/a"}, "{}")
		p.Baseline.Prior = &record.Prior{State: record.State{Objects: p.Planned.Objects, Changes: map[string]string{key: was}}}
		p.Planned.Changes, p.Planned.counts = map[string]string{key: kept}, counts{}
		if got, known := p.Overview(); got != want || !known {
			t.Errorf("after %q: got %q, known %v", was, got, known)
		}
	}
}
