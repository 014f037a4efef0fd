package moves

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/hint"
)

// Tracker knows which objects the components of a run gain and lose. All sessions of a run share
// one. A nil Tracker knows nothing.
type Tracker struct {
	mu sync.Mutex
	// gains are the components that will have an object, by their owner id.
	gains map[Object]map[string]bool
	// shares are those gains in which a component only uses the CRD of another one.
	shares map[gain]bool
	// releases are the components that give up a CRD.
	releases map[Object]string
	// losses are the components that will delete an object.
	losses map[Object]Loss
	// creators are the components that will create an object, by their owner id.
	creators map[Object]string
	// foreign are those gains that other processes have told.
	foreign map[Object]string
	// passes tells the gains of this pass from those of an earlier one.
	passes passes
	// planning are the owner ids of the components that have been read but not planned yet. changed
	// is closed when one of them has been planned.
	planning map[string]bool
	changed  chan struct{}
	// Journal exchanges moves with the other processes of the run; nil if there is none.
	Journal *hint.Journal
}

// New returns a Tracker for a run.
func New() *Tracker {
	return &Tracker{
		gains:    map[Object]map[string]bool{},
		losses:   map[Object]Loss{},
		creators: map[Object]string{},
		shares:   map[gain]bool{},
		releases: map[Object]string{},
		passes:   newPasses(),
		foreign:  map[Object]string{},
		planning: map[string]bool{},
		changed:  make(chan struct{}),
	}
}

// BeginPlan notes that a component will be planned.
func (m *Tracker) BeginPlan(owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.planning[owner] = true
}

// EndPlan notes that a component has been planned.
func (m *Tracker) EndPlan(owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.planning, owner)
	close(m.changed)
	m.changed = make(chan struct{})
}

// AwaitPlans waits briefly until all known components have been planned.
func (m *Tracker) AwaitPlans(ctx context.Context) {
	if m == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, awaitLimit)
	defer cancel()
	for {
		m.mu.Lock()
		remaining := len(m.planning)
		changed := m.changed
		m.mu.Unlock()
		if remaining == 0 {
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// awaitLimit is how long the plan of a destroyed component waits for the plans of others.
const awaitLimit = 2 * time.Second

// Gain notes that a component will have an object.
func (m *Tracker) Gain(at Object, owner string) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.passes.ownGains[gain{at, owner}] = true
	alreadyNoted := m.gains[at][owner] && !m.shares[gain{at, owner}]
	if !alreadyNoted {
		m.addGain(at, owner, false)
		m.tell(noteGets, at, Loss{Owner: owner})
	}
}

// Lose notes that a component will delete an object, and returns the component that will have it;
// empty if there is none. The deletion of a component must not touch such an object.
func (m *Tracker) Lose(at Object, by Loss) (getter string) {
	if m == nil {
		return ""
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.tell(noteLoses, at, by)
	m.learn()
	m.passes.destroyed[by.Owner] = by.Destroyed
	getter = m.gainerOf(at, by.Owner)
	if getter == "" || !by.Destroyed {
		m.losses[at] = by
	} else {
		m.tell(noteKeeps, at, by)
	}
	return getter
}

// Gainer returns the component, other than the given one, that will have an object; empty if there
// is none.
func (m *Tracker) Gainer(at Object, besides string) string {
	if m == nil {
		return ""
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.gainerOf(at, besides)
}

// gainerOf prefers a component that takes the object over to one that only shares it.
func (m *Tracker) gainerOf(at Object, besides string) (sharer string) {
	for _, owner := range slices.Sorted(maps.Keys(m.gains[at])) {
		switch {
		case owner == besides, m.passes.isObsolete(gain{at, owner}, besides):
		case !m.shares[gain{at, owner}]:
			return owner
		default:
			sharer = owner
		}
	}
	return sharer
}

// ForeignGainer returns a component of another process that will have an object; empty if none is known yet.
func (m *Tracker) ForeignGainer(at Object) string {
	if m == nil {
		return ""
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.learn()
	return m.foreign[at]
}

// Create notes that a component will create an object. It returns the component that was the first
// to say so in this run, which may be the same one.
func (m *Tracker) Create(at Object, owner string) (first string) {
	if m == nil {
		return owner
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.creators[at] == "" {
		m.creators[at] = owner
	}
	return m.creators[at]
}

// Loser returns the component that will delete an object.
func (m *Tracker) Loser(at Object) (Loss, bool) {
	if m == nil {
		return Loss{}, false
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.learn()
	by, found := m.losses[at]
	return by, found
}

// Loss says which component deletes an object, and whether the whole component is destroyed.
type Loss struct {
	Owner     string
	Destroyed bool
}

// Object is an object of a cluster.
type Object struct {
	cluster string
	id      object.ID
}

// ObjectOf returns the object with an id in the cluster of an owner.
func ObjectOf(owner component.Owner, id object.ID) Object {
	cluster, _, _, _ := component.LiveOwner{ID: owner.ID}.ParseID()
	return Object{cluster, id}
}

// ComponentOf returns "namespace/name" of the component with an owner id.
func ComponentOf(owner string) string {
	_, namespace, name, _ := component.LiveOwner{ID: owner}.ParseID()
	return namespace + "/" + name
}

// What a line of the journal is about.
const (
	noteGets   = "gets"
	noteShares = "shares"
	noteLoses  = "loses"
	noteKeeps  = "keeps" // takes back that an object is lost
	noteReads  = "reads" // concerns a component, and no object
)

// tell writes to the journal.
func (m *Tracker) tell(what string, at Object, by Loss) {
	m.Journal.Write(hint.Move{What: what, Cluster: at.cluster, ID: at.id.String(), Owner: by.Owner, Destroyed: by.Destroyed})
}

// Update reads what the other processes have found out since the last time.
func (m *Tracker) Update() {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.learn()
}

// learn adds what the other processes have written.
func (m *Tracker) learn() {
	for _, news := range m.Journal.News() {
		if news.What == noteReads {
			m.passes.readElsewhere[news.Owner] = true
			continue
		}
		id, err := object.ParseID(news.ID)
		if err != nil {
			continue
		}
		at := Object{news.Cluster, id}
		switch news.What {
		case noteGets, noteShares:
			m.addGain(at, news.Owner, news.What == noteShares)
			m.foreign[at] = news.Owner
		case noteLoses:
			m.losses[at] = Loss{Owner: news.Owner, Destroyed: news.Destroyed}
		case noteKeeps:
			delete(m.losses, at)
		}
	}
}

func (m *Tracker) addGain(at Object, owner string, shares bool) {
	if m.gains[at] == nil {
		m.gains[at] = map[string]bool{}
	}
	m.gains[at][owner] = true
	m.shares[gain{at, owner}] = shares
}

// StopSharing ends the exchange. Call it when this process applies: the others have planned before.
func (m *Tracker) StopSharing() {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.Journal.End()
	m.Journal = nil
}
