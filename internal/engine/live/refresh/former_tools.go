package refresh

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/gitops"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// formerToolWarnings warns if Flux or Argo CD has labelled objects again after their adoption, and so can still delete
// them. With equal manifests, the plan is empty, and the move to Terraform looks finished.
func (r *refresher) formerToolWarnings(ctx context.Context, live observe.LiveObjects) []fault.Warning {
	return r.deletableByFormerTools(live).Warnings(ctx, r.in.Access, "existing objects of component "+r.in.Component.String())
}

// deletableByFormerTools returns the objects that [refresher.formerToolWarnings] names if their deployer still exists.
func (r *refresher) deletableByFormerTools(live observe.LiveObjects) gitops.Deletable {
	// During the takeover of a Helm release, the plan gives this warning. skip_checks = ["gitops"] turns it off.
	if record.TakingOver(r.in.Record) || r.in.Access.Options.SkipChecks.Has(component.CheckGitOps) {
		return nil
	}

	// An annotation such as "prune: disabled" protects an object from its tool, unless our next update removes it.
	// It may if it takes over the fields of the annotation's manager, as with the update policy ssa-override.
	takesOver := func(entry metav1.ManagedFieldsEntry) bool {
		const overrides = true
		return observe.IsTakenOver(r.in.Access, entry, overrides, observe.NoAdoption)
	}

	deletable := gitops.Deletable{}
	for _, item := range r.in.Record.Inventory {
		found := live[item.ID]
		switch {
		case found == nil, item.Hook, item.OwnedByOthers, item.IsPatch, len(gitops.DeployersOf(found)) == 0:
			// Only a regular object of the component counts, and only if its metadata names a HelmRelease,
			// a Kustomization or an Application. The next cases rely on that.
		case item.Digest != record.CreateOnceDigest:
			// The usual case: the component keeps the object up to date.
			manifest, _ := object.DecodeCanonical(item.Planned) // The comparison reports unreadable JSON.
			deletable.Add(gitops.Object{Live: found, Manifest: manifest, TakesOver: takesOver})
		case loss.IsDataOfApplication(item.ID.GroupKind()):
			// Of the objects that are created once, the warning only names those with data: PVCs and Namespaces. No
			// update removes their annotations, so neither their manifest nor takesOver matters.
			deletable.Add(gitops.Object{Live: found})
		}
	}
	return deletable
}
