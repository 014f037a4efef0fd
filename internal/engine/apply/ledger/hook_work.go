package ledger

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// DeletedByHook records that a post- hook has deleted a Job. If that has done its work, its absence is no drift.
func (l *Ledger) DeletedByHook(id object.ID) {
	if item := l.item(id); item != nil && item.Phase == record.ItemReady {
		l.Purged(&leave.Fate{Item: *item})
	}
}

// AcceptEdit lets the version of an object after a hook stand for the answer to its write, until the next upgrade.
// It returns the accepted edit, or nil. refreshedHash is the one that the last refresh has accepted.
func (l *Ledger) AcceptEdit(
	ctx context.Context, hook, change *decide.Change, before, after *unstructured.Unstructured, refreshedHash string,
) (*drift.Edit, error) {
	item := l.item(change.ID)
	if item == nil || l.live[change.ID] == nil || change.Policies.Reconcile.WritesOnce() {
		// The object is in a later wave, or no apply would reset its edits.
		return nil, nil
	}

	planned, err := item.Sent()
	if err != nil {
		return nil, err
	}
	c := drift.Comparison{Key: l.record.Key, Item: item, Planned: planned, Live: before}

	// The hash covers the whole object, so it would also hide a hotfix from before the hook.
	wasAsApplied, err := l.isAsApplied(ctx, c, refreshedHash)
	if err != nil {
		return nil, err
	}
	if !wasAsApplied {
		if hook.Action() == decide.Keep && item.HookEdit == nil {
			// An earlier apply has started the hook, so the edit may be its work. That stays drift, but its repair
			// must run the hook again.
			item.HookEdit = drift.UnrecordedHookEdit(l.access, item, after, true)
		}
		return nil, nil
	}

	c.Live = after
	edit, err := c.EditOfHook(ctx, l.access, before)
	if edit == nil {
		return nil, err
	}

	// The hashes are taken now, because an apply that continues after a failure does not run this hook again.
	item.Live, err = c.Hash(ctx, l.access)
	if err != nil {
		return nil, err
	}
	item.ElidedHashes = fields.ElidedHashes(l.record.Key, planned, after.Object)

	edited := edit.Pointers()
	if item.HookEdit != nil {
		edited = jsonvalue.Union(edited, item.HookEdit.Fields)
	}
	item.HookEdit = &record.HookEdit{Hook: hook.Key, Fields: edited}
	l.live[item.ID] = after
	l.unwritten[item.ID] = false
	return edit, nil
}

// hasNewHookEdit reports whether this apply has accepted an edit of an object. A write ends the edits of earlier ones.
func (l *Ledger) hasNewHookEdit(item *record.Item) bool {
	return item.HookEdit != nil && l.live[item.ID] != nil && !l.unwritten[item.ID]
}

// isAsApplied reports whether nobody has edited an object since its last write.
func (l *Ledger) isAsApplied(ctx context.Context, c drift.Comparison, refreshedHash string) (bool, error) {
	if c.Item.Live == "" && !l.unwritten[c.Item.ID] || l.hasNewHookEdit(c.Item) {
		// This apply has written the object, or an earlier hook of it has.
		edit, err := c.EditSince(ctx, l.access, l.live[c.Item.ID])
		return edit == nil, err
	}

	// What this apply has read proves nothing, because an edit may be younger than the refresh of a saved plan.
	hash, err := c.Hash(ctx, l.access)
	return hash == c.Item.Live || hash == refreshedHash, err
}
