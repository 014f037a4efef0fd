package moves

// gain is an object with the owner ID of a component that will have it.
type gain struct {
	at    Object
	owner string
}

// Share is [Tracker.Gain] for a new CRD whose adoption policy does not let the component take it from another owner.
// The component will still use the CRD, so that owner must not delete it.
func (m *Tracker) Share(at Object, owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.noteOwnGain(gain{at, owner})

	// The other processes need to hear of it only once.
	if !m.shares[gain{at, owner}] {
		m.addGain(at, owner, true)
		m.writeJournal(noteShares, at, Loss{Owner: owner})
	}
}

// Release notes that a component orphans a CRD, so that the CRD stays in the cluster without an owner.
func (m *Tracker) Release(at Object, owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.releases[at] = owner
}

// Ownerless returns the component that releases a CRD, and one that begins to share it. ok is false unless there are
// both, and no component takes the CRD over.
func (m *Tracker) Ownerless(at Object) (former, sharer string, ok bool) {
	if m == nil {
		return "", "", false
	}
	m.mu.Lock()
	defer m.mu.Unlock()

	m.readJournal()
	former = m.releases[at]
	sharer = m.gainerOf(at, former)
	return former, sharer, former != "" && m.shares[gain{at, sharer}]
}
