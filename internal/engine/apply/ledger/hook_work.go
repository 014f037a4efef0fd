package ledger

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// DeletedByHook records that a post- hook has deleted a Job. If that has done its work, its absence is no drift.
func (l *Ledger) DeletedByHook(id object.ID) {
	if item := l.item(id); item != nil && item.Phase == record.ItemReady {
		l.Purged(&record.Removal{Item: *item})
	}
}

// AcceptEdit lets the version of an object after a hook stand for the answer to its write, so that [Ledger.TakeHashes]
// hashes it. It returns the accepted edit, or nil. refreshedHash is the one that the last refresh has accepted.
func (l *Ledger) AcceptEdit(
	ctx context.Context, change *decide.Change, before, after *unstructured.Unstructured, refreshedHash string,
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
	if err != nil || !wasAsApplied {
		return nil, err
	}

	c.Live = after
	edit, err := c.EditSince(ctx, l.access, before)
	// Only a value that kubectl has set is taken for the work of a hook. A hotfix by a tool such as Argo CD stays drift,
	// and so does a mere removal, whose author the API server does not note.
	if err != nil || edit == nil || !edit.ByHand {
		return nil, err
	}

	l.live[item.ID] = after
	l.unwritten[item.ID] = false
	item.Live = ""
	item.ElidedHashes = nil
	return edit, nil
}

// isAsApplied reports whether nobody has edited an object since its last write.
func (l *Ledger) isAsApplied(ctx context.Context, c drift.Comparison, refreshedHash string) (bool, error) {
	if c.Item.Live == "" && !l.unwritten[c.Item.ID] {
		// This apply has written the object.
		edit, err := c.EditSince(ctx, l.access, l.live[c.Item.ID])
		return edit == nil, err
	}

	// What this apply has read proves nothing, because an edit may be younger than the refresh of a saved plan.
	hash, err := c.Hash(ctx, l.access)
	return hash == c.Item.Live || hash == refreshedHash, err
}
