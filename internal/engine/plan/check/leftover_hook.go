package check

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
)

// isLeftover reports whether a hook has to recreate a finished Job or Pod of its name, which Helm has left behind. A
// successful install hook is no leftover while its application still runs: it would create schemas and seed data
// again.
func (o *owners) isLeftover(ctx context.Context, change *decide.Change, ownership component.Ownership) (bool, error) {
	// The apply deletes no such Job if the approved plan has shown the hook as created or adopted.
	if !o.options.mayReplaceLeftover(change.Key) || !observe.IsLeftoverHook(change.Want, change.Live, ownership) {
		return false, nil
	}

	// An install task is a Job or a Pod that runs as a hook, but not at upgrades.
	hasInstalled := change.IsInstallTask() && !diagnosis.HasFailed(change.Live)
	// A takeover has install hooks only if Helm has never finished the installation.
	if !hasInstalled || o.IsTakingOver() {
		return true, nil
	}

	running, err := o.adoptsApplication(ctx)
	return !running, err
}

// adoptsApplication reports whether a workload has existed before the component. A failed apply may have adopted
// it already.
func (o *owners) adoptsApplication(ctx context.Context) (bool, error) {
	for _, want := range o.wants {
		// No object can exist of a kind that the cluster does not serve.
		served := want.Type.Resource.Resource != ""
		if !served || !want.IsApplication() {
			continue
		}

		live, err := o.Access.Get(ctx, want.Type, want.ID)
		// A workload that the user may not read counts as absent.
		if err != nil && cluster.ReasonOf(err) != cluster.Forbidden {
			return false, err
		}
		if live != nil && live.GetDeletionTimestamp() == nil && o.isAdopted(live) {
			return true, nil
		}
	}
	return false, nil
}

// isAdopted reports whether somebody else has created a live object, and no replacement deletes it first.
func (o *owners) isAdopted(live *unstructured.Unstructured) bool {
	switch owner := o.Access.OwnerLabels().OwnerOf(live); owner.Hash {
	case "":
		// No component owns it.
		return true
	case o.Owner.Hash:
		// It belongs to this component, which may have adopted it in a failed apply. A replacement deletes it first.
		return o.Access.OwnerLabels().IsAdopted(live) && !o.replaced
	default:
		// It belongs to another component. After a rename, that is the replaced one, which is deleted first.
		return !o.options.replaces(owner.ID)
	}
}
