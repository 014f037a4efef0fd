package preview

// KnowsRevision reports whether Terraform's second plan will have the same revision. If unknown variables turn out to
// be unchanged, the revision may stay, too.
func (p Preview) KnowsRevision() bool {
	if len(p.Desired.Unresolved()) > 0 {
		return false
	}

	// Even a variable that no object uses begins the first upgrade of a chart with hooks.
	upgrades := !p.Baseline.IsCreate() && p.Planned.Revision != p.Baseline.Prior.Revision
	mayOnlyRunHooks := upgrades && len(p.Planned.Hooks.Steps) > 0
	return len(p.Component.Unresolved) == 0 || !mayOnlyRunHooks
}
