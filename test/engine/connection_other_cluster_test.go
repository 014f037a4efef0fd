package engine_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestAnotherClusterUnderTheSameName(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", twoMaps)
	s.mustApply()
	before, id := *s.prior, s.prior.Private.ClusterID
	s.elsewhere(engine.Options{})
	_, err := s.plan()
	r.wantError(err, "The provider points to a different cluster", id, "another-cluster", "allow_cluster_change", "Nothing was changed")
	if diff := cmp.Diff(before, *s.prior); diff != "" {
		t.Errorf("the refresh changed state: %s", diff)
	}
	r.wantError(s.destroy(), "The provider points to a different cluster", id, "another-cluster", "Nothing was deleted")
	if r.live("ConfigMap/one") == nil {
		t.Error("something was deleted")
	}
}

// With the consent of the user all is created in the other cluster. Here that one is
// a copy: record and objects came along.
func TestTheChangeOfTheClusterIsAllowed(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", twoMaps)
	s.mustApply()
	unrefreshed := *s.prior
	s.elsewhere(engine.Options{Settings: session.Options{AllowClusterChange: true}})
	_, err := s.engine.Plan(t.Context(), s.component, &unrefreshed, plan.Options{Refreshed: true})
	r.wantError(err, "The provider points to a different cluster", "The plan was made for the objects in the previous cluster")
	blind, err := s.engine.Plan(t.Context(), s.component, &unrefreshed, plan.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r.compare(s.mustPlan().Preview.Planned.Changes, blind.Preview.Planned.Changes)

	plan := s.mustPlan()
	if plan.Preview.Planned.Summary != "2 to adopt" ||
		!slices.Equal(slices.Sorted(maps.Values(actions(plan))), []decide.Action{decide.Adopt, decide.Adopt}) {
		t.Errorf("the plan is %s, %v", plan.Preview.Planned.Summary, actions(plan))
	}
	s.mustApply()
	if owner := r.mustLive("ConfigMap/one").GetAnnotations()[s.engine.Access().OwnerLabels().Owner()]; !strings.Contains(owner, "/another-cluster/") {
		t.Errorf("the owner is %s", owner)
	}
	s.mustDestroy()
}

// What another state has made there under the same name is not ours.
func TestTheOtherClusterHasSuchAComponent(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	there := r.story("c", twoMaps)
	there.elsewhere(engine.Options{})
	there.mustApply()
	s := r.story("c", twoMaps)
	s.prior = &record.Prior{
		State:   record.State{Objects: maps.Clone(there.prior.Objects), Status: component.StatusReady, Revision: 7},
		Private: record.Private{Instance: "former", ClusterID: "former-cluster"},
	}
	s.elsewhere(engine.Options{Settings: session.Options{AllowClusterChange: true}})
	_, err := s.plan()
	r.wantError(err, "The component already exists", "import")
}
