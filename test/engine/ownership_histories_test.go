package engine_test

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// TestOwnershipInRandomHistories plays random histories of three components that want
// the same few objects: they create, adopt, release, move and destroy them, lose their
// record or their state, and are killed after any write. A simple model says who owns
// what. No object that existed before is ever deleted, nor one that another component
// owns or gets. In the end, only what the model knows of blocks the destroy of the Namespace.
//
// COMPONENT_TEST_SEED plays one history again.
func TestOwnershipInRandomHistories(t *testing.T) {
	t.Parallel()
	seeds := testneed.Seeds(500, 1, 2, 3, 4, 5, 6, 7, 8, 969901590)
	shared := newRig(t)
	config := shared.config()
	config.UserAgent = connect.UserAgent
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return mortal{next} })
	connection, err := cluster.New(config, session.DefaultFieldManager)
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	totals := map[string]int{}
	var left []string
	t.Run("seeds", func(t *testing.T) {
		for _, seed := range seeds {
			t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
				t.Parallel()
				h := newHistory(t, shared, connection, seed)
				h.play()
				mu.Lock()
				defer mu.Unlock()
				left = append(left, h.left()...)
				for what, n := range h.counts {
					totals[what] += n
				}
			})
		}
	})
	t.Logf("%d histories: %v", len(seeds), totals)
	if !t.Failed() {
		shared.destroyNamespace(shared.namespace, left...)
	}
}

// left returns what outlasts a history because it was orphaned, belongs to others, or has a component that no
// state knows, or whose destroy was killed.
func (h *history) left() []string {
	ids := slices.Collect(maps.Keys(h.things))
	for _, m := range h.members {
		ids = append(ids, ownOf(m))
		if m.recorded {
			ids = append(ids, "Secret/component."+m.component.Name)
		}
	}
	return ids
}

// life is a process of the provider, as the connection sees it. It ends after a
// number of writes.
type life struct {
	mu      sync.Mutex
	writes  int
	last    int
	running int
	over    chan struct{}
}

type lifeKey struct{}

// mortal refuses the requests of processes that have ended.
type mortal struct{ next http.RoundTripper }

func (m mortal) RoundTrip(req *http.Request) (*http.Response, error) {
	l, ok := req.Context().Value(lifeKey{}).(*life)
	if !ok {
		return m.next.RoundTrip(req)
	}
	if !l.begin(request{req.Method, req.URL.Path, req.URL.RawQuery}) {
		return nil, syscall.ECONNREFUSED
	}
	defer l.end()
	return m.next.RoundTrip(req)
}

func (l *life) begin(q request) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.last > 0 && l.writes >= l.last {
		select {
		case <-l.over:
		default:
			close(l.over)
		}
		return false
	}
	if q.writes() {
		l.writes++
	}
	l.running++
	return true
}

func (l *life) end() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.running--
}

func (l *life) idle() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.running == 0
}

// thing is an object that components want, as the model knows it.
type thing struct {
	uid string
	// owner is the component whose label the object has; empty for none.
	owner string
	// before: the object existed before its owner got it.
	before bool
	// released: the claim has left its component in an apply, which has left it to the next component that wants it.
	released bool
}

// member is a component, as the model knows it.
type member struct {
	*story
	// inventory are the objects of the component that are recorded anywhere, and
	// whether they stay when they leave it.
	inventory map[string]bool
	// recorded: the record exists.
	recorded bool
	// onlyRecorded: a run was killed that changed which objects stay in the cluster, or
	// would have. Nothing but the record may know that.
	onlyRecorded bool
}

// history is one random history.
type history struct {
	*rig
	random *rand.Rand
	// pasts has the draws for trouble, so that a seed keeps its steps.
	pasts      *rand.Rand
	connection *cluster.Cluster
	dir        string
	ids        []string
	things     map[string]thing
	members    []*member
	counts     map[string]int
	log        []string
}

// wanted are the objects that the components want: claims, which are kept when they
// existed before, and others, which are not.
var wanted = []string{"ConfigMap/m1", "ConfigMap/m2", "ConfigMap/m3", "PersistentVolumeClaim/p1", "PersistentVolumeClaim/p2"}

func manifestOf(id string) string {
	kind, name, _ := strings.Cut(id, "/")
	if kind == "PersistentVolumeClaim" {
		return strings.Replace(volumeClaim, "name: data", "name: "+name, 1) + "\n---\n"
	}
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}\n---\n"
}

func isClaim(id string) bool { return strings.HasPrefix(id, "PersistentVolumeClaim/") }

func newHistory(t *testing.T, shared *rig, connection *cluster.Cluster, seed uint64) *history {
	// All histories share a namespace: to delete hundreds of them takes the cluster long.
	r := &rig{T: t, wire: shared.wire, others: shared.others, namespace: shared.namespace}
	suffix := fmt.Sprintf("-%d-%04x", seed, rand.Uint32N(1<<16))
	h := &history{
		rig: r, random: rand.New(rand.NewPCG(seed, 0)), connection: connection, dir: t.TempDir(), things: map[string]thing{},
		counts: map[string]int{}, pasts: rand.New(rand.NewPCG(seed, 1)),
	}
	for _, id := range wanted {
		h.ids = append(h.ids, id+suffix)
	}
	h.process()
	for _, name := range []string{"a", "b", "c"} {
		m := &member{story: r.story(name+suffix, ""), inventory: map[string]bool{}}
		m.claims = []string{"p1" + suffix, "p2" + suffix}
		h.members = append(h.members, m)
	}
	return h
}

// process begins a new process of Terraform, on this machine or on another one.
func (h *history) process() {
	if h.random.IntN(4) == 0 {
		h.dir = h.TempDir()
	}
	e := engine.Offline(engine.Options{
		CacheDir: h.dir, Moves: moves.New(), Settings: session.Options{ReclaimedFieldManagers: []string{"kubectl"}},
	})
	e.Access().Outage, e.Access().Cluster = 0, h.connection
	h.engine = e
	for _, m := range h.members {
		m.engine = e
	}
}

// play takes steps until the history ends or goes wrong.
func (h *history) play() {
	defer func() {
		if h.Failed() {
			h.Logf("play it again with COMPONENT_TEST_SEED=%s; its steps:\n%s",
				h.Name()[strings.LastIndex(h.Name(), "/")+1:], strings.Join(h.log, "\n"))
		}
	}()
	for !h.Failed() && h.steps() < 10 {
		h.step()
	}
	for _, m := range h.members {
		if !h.Failed() {
			h.destroy(m)
		}
	}
}

// steps counts what has happened so far.
func (h *history) steps() int {
	steps := 0
	for what, n := range h.counts {
		if what != "killed" && what != "refused" {
			steps += n
		}
	}
	return steps
}

func (h *history) step() {
	if done := h.trouble(h.pasts, h.ids...); done != "" {
		h.note("%s", done)
	}
	m := h.members[h.random.IntN(len(h.members))]
	switch n := h.random.IntN(20); {
	case n < 3:
		h.appear()
	case n < 8:
		h.run(h.plans(m, h.someOf(h.ids)))
	case n < 12:
		h.move(m)
	case n < 15:
		h.destroy(m)
	case n < 17:
		h.loseRecord(m)
	default:
		h.loseState(m)
	}
}

func (h *history) note(format string, args ...any) {
	h.log = append(h.log, fmt.Sprintf(" "+format, args...))
}

func (h *history) someOf(ids []string) []string {
	var some []string
	for _, id := range ids {
		if h.random.IntN(2) == 0 {
			some = append(some, id)
		}
	}
	return some
}

// appear lets somebody else create an object.
func (h *history) appear() {
	id := h.ids[h.random.IntN(len(h.ids))]
	if h.things[id].uid != "" {
		return
	}
	h.counts["appear"]++
	h.note("somebody creates %s", id)
	live := h.create(manifestOf(id))[0]
	h.things[id] = thing{uid: string(live.GetUID())}
	h.settle()
}

// settle waits until claims are bound, and until what goes is gone.
func (h *history) settle() {
	h.eventually("everything has settled", func() bool {
		for _, live := range h.look() {
			phase, _, _ := unstructured.NestedString(live.Object, "status", "phase")
			if live.GetDeletionTimestamp() != nil || live.GetKind() == "PersistentVolumeClaim" && phase != "Bound" {
				return false
			}
		}
		return true
	})
}

// look reads all objects.
func (h *history) look() map[string]*unstructured.Unstructured {
	found := map[string]*unstructured.Unstructured{}
	for _, id := range h.ids {
		if live := h.live(id); live != nil {
			found[id] = live
		}
	}
	return found
}

// intent is what a run does with one component.
type intent struct {
	*member
	wants    []string
	adoption component.AdoptionPolicy
	orphan   bool
}

func (h *history) plans(m *member, wants []string) *intent {
	policies := []component.AdoptionPolicy{component.AdoptIfUnowned, component.AdoptIfUnowned, component.AdoptAlways, component.AdoptNever}
	return &intent{member: m, wants: wants, adoption: policies[h.random.IntN(len(policies))], orphan: h.random.IntN(4) == 0}
}

// move lets an object go from one component to another in one run.
func (h *history) move(from *member) {
	to := h.members[h.random.IntN(len(h.members))]
	var has, gets []string
	for id, thing := range h.things {
		switch {
		case thing.owner == from.component.Name:
			has = append(has, id)
		case thing.owner == to.component.Name:
			gets = append(gets, id)
		}
	}
	if from == to || len(has) == 0 {
		return
	}
	slices.Sort(has)
	slices.Sort(gets)
	at := h.random.IntN(len(has))
	moves := has[at]
	gets, has = append(gets, moves), slices.Delete(has, at, at+1)
	getter, loser := h.plans(to, gets), h.plans(from, has)
	getter.adoption, loser.adoption = component.AdoptAlways, component.AdoptAlways
	h.counts["move"]++
	h.run(getter, loser)
}

// run is one run of Terraform, which is repeated when its process was killed, unless
// the user changes his mind.
func (h *history) run(intents ...*intent) {
	// Several components may be refreshed before the first one is planned, as without
	// depends_on. Such a run may be refused.
	died := h.runOnce(h.random.IntN(3) > 0, intents)
	for died && !h.Failed() && h.random.IntN(4) > 0 {
		h.note("again")
		died = h.runOnce(true, intents)
	}
}

// runOnce plans the components in their order, applies them in any order, and reports
// whether the process was killed.
func (h *history) runOnce(orderly bool, intents []*intent) (died bool) {
	h.process()
	for _, i := range intents {
		i.find(h)
		i.write(h.manifests(i))
		i.component.Defaults.Adoption, i.component.Defaults.Delete = i.adoption, component.DeleteDelete
		if i.orphan {
			i.component.Defaults.Delete = component.DeleteOrphan
		}
		h.note("%s wants %v, adoption %s, orphan %v", i.component.Name, i.wants, i.adoption, i.orphan)
		if !orderly {
			i.refresh()
		}
	}
	approved := map[*intent]map[string]string{}
	for _, i := range intents {
		if orderly {
			i.refresh()
		}
		plan, err := i.engine.Plan(h.Context(), i.component, i.prior, plan.Options{})
		if refused := h.refuses(i); (err != nil) != (refused != "") {
			if err == nil || !strings.Contains(full(err), "Moved object would be deleted") {
				h.Errorf("the plan of %s: %v; the model: %q", i.component.Name, err, refused)
			}
		}
		if err != nil {
			h.counts["refused"]++
			h.note("  refused")
			h.check(nil)
			return false
		}
		approved[i], i.approved = plan.Preview.Planned.Objects, i.approve(plan.Checked.Warnings)
		i.approvedChanges = plan.Preview.Planned.KnownChanges()
	}
	h.process()
	for _, at := range h.random.Perm(len(intents)) {
		if h.apply(intents[at], approved[intents[at]], intents) {
			return true
		}
	}
	return false
}

// ownOf is the object that no other component wants.
func ownOf(m *member) string { return "ConfigMap/own-" + m.component.Name }

func (h *history) manifests(i *intent) string {
	text := manifestOf(ownOf(i.member))
	for _, id := range i.wants {
		text += manifestOf(id)
	}
	return text
}

// find imports a component that state has lost.
func (m *member) find(h *history) {
	if m.prior != nil || !m.recorded {
		return
	}
	rec, err := record.OpenStore(m.engine.Access(), m.namespace, m.component.Name).Load(h.Context())
	if err != nil {
		h.Fatal(err)
	}
	if rec == nil || !record.IsComplete(rec) {
		// A create goes on with it.
		return
	}
	h.note("%s is imported", m.component.Name)
	h.endLeases()
	memory, err := m.engine.Import(h.Context(), m.identity())
	if err != nil {
		h.Fatal(err)
	}
	m.prior = &record.Prior{Private: stored(h.T, memory)}
	m.refresh()
}

// ownerOf is the component that owns an object for others: a label without a record
// that has the object is nobody's.
func (h *history) ownerOf(id string) string {
	for _, m := range h.members {
		if _, has := m.inventory[id]; has && m.recorded && m.component.Name == h.things[id].owner {
			return m.component.Name
		}
	}
	return ""
}

// refuses says why a plan is refused; empty when it is not.
func (h *history) refuses(i *intent) string {
	if own := ownOf(i.member); i.adoption == component.AdoptNever {
		if live := h.live(own); live != nil && h.labelOn(live) != i.component.Name {
			return own + " has outlived the component"
		}
	}
	for _, id := range i.wants {
		thing := h.things[id]
		if thing.uid == "" || thing.released || thing.owner == i.component.Name {
			continue
		}
		if owner := h.ownerOf(id); owner != "" && i.adoption != component.AdoptAlways {
			return id + " belongs to " + owner
		} else if owner == "" && i.adoption == component.AdoptNever {
			return id + " exists"
		}
	}
	return ""
}

// apply applies a component, and reports whether the process was killed meanwhile.
func (h *history) apply(i *intent, approved map[string]string, run []*intent) bool {
	h.counts["apply"]++
	// A process that was killed may go on for a moment: nobody looks at its result, nor
	// may it see what becomes of the component.
	e, before, component := i.engine, i.prior, i.component
	options := plan.Options{Apply: true, Approved: i.approvedChanges}
	var result *apply.Result
	data := i.watchData(approved)
	died := h.dies(func(ctx context.Context) error {
		plan, err := e.Plan(ctx, component, before, options)
		if err != nil {
			return err
		}
		result, err = e.Apply(ctx, plan, approved)
		h.wantNoBug(err)
		return err
	})
	data.ExpectNamedLosses(h.T, i.approved)
	if !died && !h.Failed() {
		i.prior = &record.Prior{State: result.State, Private: stored(h.T, result.Private)}
	}
	goes := h.leaving(i, run)
	h.releaseClaims(i, goes)
	stayed := slices.Contains(slices.Collect(maps.Values(i.inventory)), true)
	for _, id := range i.wants {
		i.inventory[id] = i.orphan
	}
	if died {
		i.onlyRecorded = i.orphan || stayed
		for id := range i.inventory {
			i.inventory[id] = i.inventory[id] || i.orphan
		}
		h.check(goes)
		return true
	}
	h.check(goes)
	i.inventory, i.onlyRecorded = map[string]bool{}, false
	for _, id := range i.wants {
		i.inventory[id] = i.orphan
		if owner := h.things[id].owner; owner != i.component.Name {
			h.Errorf("%s has the owner %q and not %s", id, owner, i.component.Name)
		}
	}
	for id := range goes {
		if h.things[id].uid != "" {
			h.Errorf("%s was not deleted", id)
		}
	}
	return false
}

// leaving are the objects that a run deletes: the component has created them, or they
// hold no data, and neither it nor another component of the run wants them.
func (h *history) leaving(i *intent, run []*intent) map[string]bool {
	goes := map[string]bool{}
	for id, orphan := range i.inventory {
		thing := h.things[id]
		wanted := slices.ContainsFunc(run, func(other *intent) bool { return slices.Contains(other.wants, id) })
		if thing.owner == i.component.Name && !wanted && !orphan && !i.orphan && !(isClaim(id) && thing.before) {
			goes[id] = true
		}
	}
	return goes
}

// releaseClaims takes the claims out of what an apply deletes, because none of them asks for its deletion.
func (h *history) releaseClaims(i *intent, goes map[string]bool) {
	for id, thing := range h.things {
		if isClaim(id) && thing.owner == i.component.Name && !thing.before && !slices.Contains(i.wants, id) {
			thing.released = true
			h.things[id] = thing
			delete(goes, id)
		}
	}
}

// dies does something, and reports whether the process was killed while it did.
func (h *history) dies(do func(context.Context) error) bool {
	l := &life{over: make(chan struct{})}
	if h.random.IntN(3) == 0 {
		l.last = 1 + h.random.IntN(12)
	}
	done := make(chan error, 1)
	ctx := context.WithValue(h.Context(), lifeKey{}, l)
	go func() { done <- do(ctx) }()
	select {
	case err := <-done:
		select {
		case <-l.over:
		default:
			if err != nil {
				h.Errorf("it fails: %v", full(err))
			}
			return false
		}
	case <-l.over:
	}
	h.counts["killed"]++
	h.note("  killed after %d writes", l.last)
	h.eventually("its last requests have ended", l.idle)
	h.endLeases()
	return true
}

// endLeases removes the Leases of processes that have ended: here they are all one.
func (h *history) endLeases() {
	for _, m := range h.members {
		if h.live("Lease.coordination.k8s.io/component."+m.component.Name) != nil {
			h.remove("Lease.coordination.k8s.io/component." + m.component.Name)
		}
	}
}

// check compares the cluster with the model: only what goes may be gone. Then it
// enters what there is.
func (h *history) check(goes map[string]bool) {
	h.settle()
	h.checkRecords()
	now := h.look()
	for id, thing := range h.things {
		live := now[id]
		if thing.uid != "" && !goes[id] && (live == nil || string(live.GetUID()) != thing.uid) {
			h.Errorf("%s was deleted: its owner was %q, it existed before: %v", id, thing.owner, thing.before)
		}
	}
	for _, id := range h.ids {
		live := now[id]
		if live == nil {
			delete(h.things, id)
			continue
		}
		old, uid, owner := h.things[id], string(live.GetUID()), h.labelOn(live)
		before := old.uid == uid && (old.before || owner != old.owner && !(old.released && old.owner == ""))
		released := old.released && h.engine.Access().OwnerLabels().IsDisowned(live)
		h.things[id] = thing{uid: uid, owner: owner, before: before && owner != "", released: released}
		if owner == "" && !released && len(h.ourMarks(live)) > 0 {
			h.Errorf("%s has no owner, and marks of ours: %v", id, h.ourMarks(live))
		}
	}
}

// checkRecords enters which components have a record.
func (h *history) checkRecords() {
	for _, m := range h.members {
		m.recorded = h.live("Secret/component."+m.component.Name) != nil
		if !m.recorded && m.prior == nil {
			m.inventory = map[string]bool{}
		}
	}
}

// labelOn is the component whose label an object has.
func (h *history) labelOn(live metav1.Object) string {
	for _, m := range h.members {
		owner, _, err := record.FindOwner(h.Context(), h.engine.Access(), h.namespace, m.component.Name)
		if err != nil {
			h.Fatal(err)
		}
		if live.GetLabels()[h.engine.Access().OwnerLabels().Owner()] == owner.Hash {
			return m.component.Name
		}
	}
	return ""
}

func (h *history) destroy(m *member) {
	h.process()
	m.find(h)
	m.refresh()
	if m.prior == nil {
		return
	}
	h.counts["destroy"]++
	h.note("%s is destroyed", m.component.Name)
	nothing := &intent{member: m}
	goes := h.leaving(nothing, nil)
	deletion := engine.Deletion{Identity: m.identity(), Prior: *m.prior, Timeout: patience, Approved: m.planDelete()}
	data := m.watchData(nil)
	died := h.dies(func(ctx context.Context) error {
		_, err := m.deleteInOrder(ctx, deletion)
		return err
	})
	data.ExpectNamedLosses(h.T, m.approvedDeletion)
	h.check(goes)
	if died {
		if h.random.IntN(2) == 0 && !h.Failed() {
			h.destroy(m)
		}
		return
	}
	m.prior, m.recorded, m.inventory = nil, false, map[string]bool{}
	for id := range goes {
		if h.things[id].uid != "" {
			h.Errorf("%s was not deleted", id)
		}
	}
}

// loseRecord deletes the record. Only state knows then what the component has.
func (h *history) loseRecord(m *member) {
	if m.onlyRecorded || h.live("Secret/component."+m.component.Name) == nil {
		return
	}
	h.counts["lose the record"]++
	h.note("%s loses its record", m.component.Name)
	h.remove("Secret/component." + m.component.Name)
	m.recorded = false
	// What a killed run has created is in no state.
	known := map[string]bool{}
	if m.prior != nil {
		for _, item := range m.prior.Private.Inventory {
			known[item.Key] = true
		}
	}
	maps.DeleteFunc(m.inventory, func(id string, _ bool) bool { return !known[strings.Replace(id, "/", "/"+h.namespace+"/", 1)] })
}

func (h *history) loseState(m *member) {
	if m.prior == nil {
		return
	}
	h.counts["lose state"]++
	h.note("%s loses its state", m.component.Name)
	m.prior = nil
	if !m.recorded {
		m.inventory = map[string]bool{}
	}
}
