package moves

// Create notes that a component will create an object. It returns the component that was the first
// to say so in this run, which may be the same one.
func (m *Tracker) Create(at Object, owner string) (first string) {
	if m == nil {
		return owner
	}
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.creators == nil {
		return owner
	}
	if m.creators[at] == "" {
		m.creators[at] = owner
	}
	return m.creators[at]
}

// OtherMayCreate reports whether another component than the given one has planned to get an object that does not exist.
func (m *Tracker) OtherMayCreate(at Object, besides string) bool {
	if m == nil {
		return false
	}
	m.mu.Lock()
	defer m.mu.Unlock()

	for owner := range m.gains[at] {
		if owner != besides && !m.outdated[gain{at, owner}] {
			return true
		}
	}
	return false
}

// LeaveCreatesToApply makes each component the first in [Tracker.Create], because the plans may be of several runs.
// If they are of one, the apply of the second component finds an object with another owner.
func (m *Tracker) LeaveCreatesToApply() {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.creators = nil
}

// OutdateCreates lets [Tracker.OtherMayCreate] ignore the plans so far, because Terraform begins to repeat them. A
// repeated plan must not learn of the components that were planned after the first one, or it would differ.
func (m *Tracker) OutdateCreates() {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()

	for g := range m.passes.ownGains {
		m.outdated[g] = true
	}
}
