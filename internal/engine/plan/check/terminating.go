package check

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// spreadDeletions marks the objects of a terminating type or Namespace as terminating. Kubernetes deletes
// them a little later, so an apply that kept them would end without them.
func spreadDeletions(live observe.LiveObjects) {
	types := map[schema.GroupKind]*metav1.Time{}
	namespaces := map[string]*metav1.Time{}
	for id, obj := range live {
		switch id.GroupKind() {
		case crd.Kind:
			types[crd.DefinedKind(obj)] = obj.GetDeletionTimestamp()
		case object.NamespaceKind:
			namespaces[id.Name] = obj.GetDeletionTimestamp()
		}
	}

	for id, obj := range live {
		since := cmp.Or(types[id.GroupKind()], namespaces[id.Namespace])
		if since != nil && obj.GetDeletionTimestamp() == nil {
			live[id] = obj.DeepCopy()
			live[id].SetDeletionTimestamp(since)
		}
	}
}

// recheckVanished checks the unchanged objects again whose CRD or Namespace does not exist. The plan has listed
// these objects just before that deletion took them along. If it kept them, the apply would end without them.
func (x objectChecker) recheckVanished(
	ctx context.Context, changes []*decide.Change, notices [][]notice.Notice, problems []error,
) error {
	types := map[schema.GroupKind]bool{}
	namespaces := map[string]bool{}
	for _, change := range changes {
		// If the create is unchecked, the object may exist after all.
		absent := change.Action() == decide.Create && change.AtPlan.Unchecked.Reason == ""
		switch change.ID.GroupKind() {
		case crd.Kind:
			types[crd.DefinedKind(change.Object)] = absent
		case object.NamespaceKind:
			namespaces[change.ID.Name] = absent
		}
	}

	for i, change := range changes {
		unwritten := change.Action() == decide.Keep && change.Live != nil && !change.IsSkippedHook()
		lostCRDOrNamespace := types[change.ID.GroupKind()] || namespaces[change.ID.Namespace]
		if !unwritten || !lostCRDOrNamespace {
			continue
		}

		change.Live = nil
		notices[i], problems[i] = x.check(ctx, change, nil, false)
		if problems[i] != nil && !isObjectError(problems[i]) {
			return problems[i] // An error such as a lost connection ends the plan.
		}
	}
	return nil
}
