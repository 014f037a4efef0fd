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

// holdBackCRD reports whether an object is a CRD that has to keep its new content, and notes why in o. That is so if
// the former content lacks a stored version, or a field that others have begun to use. As in an update, only a CRD from
// a chart's folder crds/ is held back.
func (r *Rollback) holdBackCRD(ctx context.Context, o *formerObject, live *unstructured.Unstructured) (bool, error) {
	if !r.mayHoldBack(o.change.ID) {
		return false, nil
	}

	update := stored.Update{Live: live, Manifest: o.original.Object, Rewritten: map[object.ID]string{}}
	// The rollback also restores or deletes the custom resources in the backup. So the fields that the update has
	// given them are no reason to keep the CRD.
	for _, item := range r.Ledger.Record().Inventory {
		if r.Backup.Has(item.Key) {
			update.Rewritten[item.ID] = item.Planned
		}
	}

	// The survey reads the custom resources, and tells whether the former CRD would take away what they use.
	report, err := update.Survey(ctx, r.Access, stored.Losses)
	if err != nil || !report.TakesAway() {
		return false, err
	}
	o.difference = "it keeps its new content, which is in use (" + phrase.Listed(report.Obstacles()) + ")"
	return true, nil
}

// mayHoldBack reports whether an object is a CRD that the update has taken from a chart's folder crds/.
func (r *Rollback) mayHoldBack(id object.ID) bool {
	isFromCRDsFolder := func(change *decide.Change) bool {
		return change.ID == id && change.Origin.Folder == object.ChartCRDs
	}
	return id.GroupKind() == crd.Kind && slices.ContainsFunc(r.Changes, isFromCRDsFolder)
}
