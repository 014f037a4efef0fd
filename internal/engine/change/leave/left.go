package leave

// IsLeft reports whether the object stays, and no component has a use for it any more. That is false for a planned
// deletion, even if another component claims the object after the plan.
func (f *Fate) IsLeft() bool {
	switch f.Reason {
	case OfOthers, KeptPatch, Moved, Shared, Awaited:
		return false
	default:
		return f.Action == Orphan || f.Action == Spare
	}
}
