package send

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestWhoseFieldsAreTakenOver(t *testing.T) {
	s := session.New(session.Options{ReclaimedFieldManagers: []string{"kubectl"}, AdoptedFieldManagers: []string{"argocd"}})
	for name, c := range map[string]struct {
		action   decide.Action
		policies component.Policies
		want     []string
	}{
		"an update that overrides": {decide.Update, component.Policies{Update: component.UpdateSSAOverride}, []string{"kubectl-edit"}},
		"an update that merges":    {decide.Update, component.Policies{Update: component.UpdateSSAMerge}, nil},
		"an adoption that overrides": {decide.Adopt, component.Policies{Update: component.UpdateSSAOverride},
			[]string{"kubectl-edit", "argocd"}},
		"an adoption that merges": {decide.Adopt, component.Policies{Update: component.UpdateSSAMerge}, []string{"argocd"}},
		"an adoption that keeps the content": {decide.Adopt,
			component.Policies{Update: component.UpdateSSAOverride, Reconcile: component.ReconcileOnce}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			takes := TakesOver(s, decide.Assuming(c.action, decide.Change{Want: &component.Want{Policies: c.policies}, Live: &unstructured.Unstructured{}}))
			var got []string
			for _, entry := range []metav1.ManagedFieldsEntry{{Manager: "kubectl-edit"}, {Manager: "kubectl", Subresource: "scale"},
				{Manager: "argocd"}, {Manager: "operator"}} {
				if takes(entry) {
					got = append(got, entry.Manager)
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestExistedBefore(t *testing.T) {
	for name, c := range map[string]struct {
		action                 decide.Action
		marked, recorded, want bool
	}{
		"an adoption":               {decide.Adopt, false, false, true},
		"our own object":            {decide.Update, false, false, false},
		"only the object remembers": {decide.Update, true, false, true},
		"only the record remembers": {decide.Update, false, true, true},
		"a recreated object is new": {decide.Recreate, true, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := session.New(session.Options{})
			change := decide.Assuming(c.action, decide.Change{Want: &component.Want{}, Live: &unstructured.Unstructured{}, Recorded: &record.Item{}})
			change.Recorded.Adopted = c.recorded
			if c.marked {
				s.OwnerLabels().Adopt(change.Live)
			}
			if diff := cmp.Diff(c.want, ExistedBefore(s, Author{}, change)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
