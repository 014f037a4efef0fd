package observe

import "slices"

// isAccepted reports whether the last apply or refresh has seen the same hash, and today's rules accept it, too.
// Up to format 13, both have accepted a [removedFalse], and the list entries that people append in Argo CD.
func (r *Refresher) isAccepted(c Comparison, projected *Projection, hash string) bool {
	byApply, byRefresh := hash == c.Item.Live, hash == r.PriorHashes[c.Item.Key]
	if seen := byApply || byRefresh; hash == "" || !seen {
		return false
	}
	if appended, err := projected.appendedByHand(r.Access, c.Live); err != nil || !appended.Empty() {
		return false
	}
	if !toleratesWriteBack(c.Item.ID.GroupKind()) {
		return true
	}
	remaining, err := projected.withoutOmitted(r.Access, c.Live)
	return err == nil && !slices.ContainsFunc(projected.removedFalses(remaining, c.Live), func(removed removedFalse) bool {
		droppedDuringApply := byApply && isRewritten(r.Access, nil, c.Live, removed.within)
		return !droppedDuringApply
	})
}
