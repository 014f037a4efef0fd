package moves

import (
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
)

// passes recognizes terraform destroy if the system hides its command line. That command plans in two passes, each with
// new processes: first the configuration as it is, and then the deletions. It never applies the first pass. So an
// object that was orphaned for a component that gains it in the first pass would stay in the cluster.
//
// The teardown of terraform test is such a second pass if the last run has only planned, but it keeps the processes.
type passes struct {
	// refreshedElsewhere are the owner IDs of the components that another process has refreshed. Within one pass,
	// a component has only one process.
	refreshedElsewhere map[string]bool
	// refreshed are those that this Tracker has refreshed, and refreshedBefore those of the one that it follows.
	refreshed, refreshedBefore map[string]bool
	// destroyed are the owner IDs of the components whose deletion this process plans.
	destroyed map[string]bool
	// ownGains are the gains that this process has planned.
	ownGains map[gain]bool
}

func newPasses() passes {
	return passes{
		refreshedElsewhere: map[string]bool{},
		refreshed:          map[string]bool{},
		destroyed:          map[string]bool{},
		ownGains:           map[gain]bool{},
	}
}

// isObsolete reports whether a gain belongs to the first pass of a destroy. If this process deletes the loser, but
// another process or the former Tracker has refreshed it, this is the second pass. Then only its own gains count.
func (p passes) isObsolete(g gain, loser string) bool {
	// A further run of a test that removes the loser refreshes it again.
	onlyRefreshedBefore := p.refreshedBefore[loser] && !p.refreshed[loser]
	return p.destroyed[loser] && (p.refreshedElsewhere[loser] || onlyRefreshedBefore) && !p.ownGains[g]
}

// Follow lets a new Tracker replace another one in its process. Call it before any other method. The former one
// withdraws its notes, but the notes of an alias stay until that gets a further request.
func (m *Tracker) Follow(former *Tracker) {
	if m == nil || former == nil {
		return
	}
	former.Withdraw()

	former.mu.Lock()
	defer former.mu.Unlock()
	m.passes.refreshedBefore = maps.Clone(former.passes.refreshed)
}

// BeginRefresh is [Tracker.BeginPlan] for a component that is refreshed first.
func (m *Tracker) BeginRefresh(owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.planning[owner] = true
	m.passes.refreshed[owner] = true
	m.Journal.Write(hint.Move{What: noteReads, Owner: owner})
}
