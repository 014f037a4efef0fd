package refresh

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/gitops"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// formerToolWarnings warns if Flux or Argo CD has labelled objects again after their adoption. With equal manifests,
// the plan is empty, and the move looks finished. During a takeover, the plan gives this warning.
func (r *refresher) formerToolWarnings(ctx context.Context, live observe.LiveObjects) []fault.Warning {
	if record.TakingOver(r.in.Record) || r.in.Access.Options.SkipChecks.Has(component.CheckGitOps) {
		return nil
	}
	takesOver := func(entry metav1.ManagedFieldsEntry) bool {
		const overrides = true
		return observe.IsTakenOver(r.in.Access, entry, overrides, observe.NoAdoption)
	}
	deletable := gitops.Deletable{}
	for _, item := range r.in.Record.Inventory {
		found := live[item.ID]
		switch {
		case found == nil, item.Hook, item.OwnedByOthers, item.IsPatch, len(gitops.DeployersOf(found)) == 0:
		case item.Digest != record.CreateOnceDigest:
			manifest, _ := object.DecodeCanonical(item.Planned) // The comparison reports an unreadable object.
			deletable.Add(gitops.Object{Live: found, Manifest: manifest, TakesOver: takesOver})
		case gitops.HoldsData(item.ID):
			deletable.Add(gitops.Object{Live: found})
		}
	}
	return deletable.Warnings(ctx, r.in.Access, "existing objects of component "+r.in.Component.String())
}
