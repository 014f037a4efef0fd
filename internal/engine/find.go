package engine

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// findFor reads what the cluster knows about a component. If a component was imported from a Helm
// release and has no record yet, findFor creates the record from the release. It does the same if
// the record is left from before a return to Helm.
func findFor(ctx context.Context, s *session.Access, id component.Identity, prior *record.Prior) (record.Found, error) {
	f, err := record.Find(ctx, s, id)
	if err != nil || prior == nil || prior.Private.Release == nil || record.TakingOver(f.Record) {
		return f, err
	}
	ofRelease, err := recordOfRelease(ctx, s, id, f.Owner, prior.Private.Release)
	if ofRelease != nil && (f.Record == nil || sharesObjects(ofRelease, f.Record)) {
		ofRelease.Instance = cmp.Or(prior.Private.Instance, ofRelease.Instance)
		f.Record = ofRelease
	}
	return f, err
}

// sharesObjects reports whether two records list the same object. Otherwise, they only have the same name.
func sharesObjects(one, other *record.Record) bool {
	return slices.ContainsFunc(one.Inventory, func(item record.Item) bool { return other.Find(item.ID) != nil })
}
