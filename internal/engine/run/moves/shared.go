package moves

// gain is an object with the owner id of a component that will have it.
type gain struct {
	at    Object
	owner string
}

// Share is [Tracker.Gain] for a CRD that a component may not take from another owner. The CRD stays for it all the same.
func (m *Tracker) Share(at Object, owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.passes.ownGains[gain{at, owner}] = true
	if !m.shares[gain{at, owner}] {
		m.addGain(at, owner, true)
		m.tell(noteShares, at, Loss{Owner: owner})
	}
}

// Release notes that a CRD leaves its owner.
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
	m.learn()
	former = m.releases[at]
	sharer = m.gainerOf(at, former)
	return former, sharer, former != "" && m.shares[gain{at, sharer}]
}
