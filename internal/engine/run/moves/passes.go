package moves

import "github.com/kubewave/terraform-provider-component/internal/engine/run/hint"

// passes recognizes terraform destroy if the system hides its command line. That command plans in two passes, each with
// new processes: first the configuration as it is, and then the deletions. It never applies the first pass. So an
// object that was orphaned for a component that gains it in the first pass would stay in the cluster.
type passes struct {
	// refreshedElsewhere are the owner IDs of the components that another process has refreshed. Within one pass,
	// a component has only one process.
	refreshedElsewhere map[string]bool
	// destroyed are the owner IDs of the components whose deletion this process plans.
	destroyed map[string]bool
	// ownGains are the gains that this process has planned.
	ownGains map[gain]bool
}

func newPasses() passes {
	return passes{refreshedElsewhere: map[string]bool{}, destroyed: map[string]bool{}, ownGains: map[gain]bool{}}
}

// isObsolete reports whether a gain belongs to the first pass of a destroy. If this process deletes the loser, but
// another one has refreshed it, this is the second pass. Then only the gains of this process count.
func (p passes) isObsolete(g gain, loser string) bool {
	return p.destroyed[loser] && p.refreshedElsewhere[loser] && !p.ownGains[g]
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
