package moves

import "github.com/kubewave/terraform-provider-component/internal/engine/run/hint"

// passes recognizes a destroy whose command line is unknown. Terraform first plans the configuration as it
// is, and then the deletions, with new processes. It never applies the first pass, so an object that was
// left to a gainer of that pass would stay behind.
type passes struct {
	// readElsewhere are the owner ids of the components that another process has refreshed. Within one pass,
	// a component has only one process.
	readElsewhere map[string]bool
	// destroyed are the owner ids of the components whose deletion this process plans.
	destroyed map[string]bool
	// ownGains are the gains that this process has planned.
	ownGains map[gain]bool
}

func newPasses() passes {
	return passes{readElsewhere: map[string]bool{}, destroyed: map[string]bool{}, ownGains: map[gain]bool{}}
}

// isObsolete reports whether a gain belongs to a pass before the one that destroys a component.
func (p passes) isObsolete(g gain, loser string) bool {
	return p.destroyed[loser] && p.readElsewhere[loser] && !p.ownGains[g]
}

// BeginRefresh is [Tracker.BeginPlan] for a component that is refreshed first.
func (m *Tracker) BeginRefresh(owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.planning[owner] = true
	m.Journal.Write(hint.Move{What: noteReads, Owner: owner})
}
