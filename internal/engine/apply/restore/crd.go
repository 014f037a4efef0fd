package restore

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/stored"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// holdBackCRD reports whether an object is a CRD from crds/ that has to keep its new content.
// That is so if the former content lacks a stored version, or a field that others have begun to use.
func (r *Rollback) holdBackCRD(ctx context.Context, o *formerObject, live *unstructured.Unstructured) (bool, error) {
	isProtected := func(change *decide.Change) bool {
		return change.ID == o.change.ID && change.Origin.Folder == object.ChartCRDs
	}
	if o.change.ID.GroupKind() != crd.Kind || !slices.ContainsFunc(r.Changes, isProtected) {
		return false, nil
	}
	update := stored.Update{Live: live, Manifest: o.original.Object, Rewritten: map[object.ID]string{}}
	for _, item := range r.Ledger.Record().Inventory {
		if r.Backup.Has(item.Key) {
			update.Rewritten[item.ID] = item.Planned
		}
	}
	report, err := update.Survey(ctx, r.Access, stored.Losses)
	if err != nil || !report.TakesAway() {
		return false, err
	}
	o.differs = "it keeps its new content, which is in use (" + phrase.Listed(report.Obstacles()) + ")"
	return true, nil
}
