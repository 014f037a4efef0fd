package engine_test

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// TestRemovalsInRandomHistories removes a StatefulSet, a custom resource, its account and mostly their Namespace.
// People, tools and controllers have put objects beside them, and any write can meet a kill, Ctrl-C or a 500.
// Each object gets its fate when it is drawn, so the checks share no rule with the provider.
//
//   - An object that must survive blocks the removal, and nothing else does.
//   - An object of others that vanishes was named by the plan of that run, or has no data and has lost its owner.
//   - A finalizer finds its account and its Secret.
//   - After a mishap, the same command finishes the removal.
//   - If the Namespace stays, only data and the objects of others block its destroy.
//
// COMPONENT_TEST_SEED plays one history again.
func TestRemovalsInRandomHistories(t *testing.T) {
	t.Parallel()
	shared := newRig(t)
	shared.installDatabases(databaseType)
	connection := shared.unluckyConnection()
	for _, seed := range testneed.Seeds(100, 1, 2, 3, 4, 5, 6, 7, 8) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			h := &removalHistory{story: newRig(t).story("db", ""), script: drawRemoval(seed), group: shared.place("GROUP"), connection: connection}
			t.Logf("COMPONENT_TEST_SEED=%d: %+v", seed, h.script)
			h.install()
			h.play()
			if !h.script.namespace && !t.Failed() {
				h.destroyRest()
			}
		})
	}
}

// removalHistory is one random history. Its objects are in the namespace NAMESPACE-own.
type removalHistory struct {
	*story
	script     removalScript
	group      string
	connection *cluster.Cluster
	// present are the objects that have not vanished yet.
	present []bystander
}

// key completes an ID of the script.
func (h *removalHistory) key(id string) string {
	kind, name, _ := strings.Cut(id, "/")
	switch kind {
	case "Namespace":
		return h.place(id)
	case "Database":
		kind += "." + h.group
	}
	return h.place(kind + "/NAMESPACE-own/" + name)
}

func (h *removalHistory) manifest(id, metadata string) string {
	kind, name, _ := strings.Cut(id, "/")
	version := "v1"
	switch kind {
	case "PersistentVolumeClaim":
		return claimNamed(name + inOwn + metadata)
	case "Database":
		version = h.group + "/v1"
	}
	return "{apiVersion: " + version + ", kind: " + kind + ", metadata: {name: " + name + inOwn + metadata + "}}\n---\n"
}

// install applies the component. The others act after its last refresh.
func (h *removalHistory) install() {
	// A prune deletes data only on request. That of a Namespace covers the objects in it.
	onRequest := func(manifest string) string {
		if h.script.command == byPrune && (manifest == ownNamespace || !h.script.namespace) {
			return deletable(manifest)
		}
		return manifest
	}
	manifests := onRequest(ownNamespace)
	if !h.script.namespace {
		h.create(ownNamespace)
		manifests = ""
	}
	if h.script.home {
		h.component.Namespace += "-own"
	}
	for _, id := range []string{ourDatabase, "ServiceAccount/deployer", "Secret/token"} {
		manifests += onRequest(h.manifest(id, ""))
		h.present = append(h.present, bystander{id: id, fate: isRemoved})
	}
	h.write(manifests + onRequest(strings.Replace(dbWith(h.script.retention), "name: db", "name: db"+inOwn, 1)))
	h.mustApply()
	if h.script.retention != "" {
		h.awaitOwner("NAMESPACE-own/data-db-0")
	}
	claim := bystander{id: claimOfSet, fate: mustBeNamed}
	if h.script.keep != "" {
		h.annotateClaim(h.key(claimOfSet), h.script.keep)
		claim.annotation, claim.fate = h.script.keep, mustSurvive
	}
	h.present = append(h.present, bystander{id: dbSet, fate: isRemoved}, claim)
	for _, b := range h.script.bystanders {
		h.add(b)
	}
	if h.script.finalizer {
		h.finalizeWith(h.key(ourDatabase), h.key("ServiceAccount/deployer"), h.key("Secret/token"))
	}
}

func (h *removalHistory) add(b bystander) {
	metadata := ", labels: {made: here}, annotations: {" + b.annotation + "}"
	if b.owner != "" {
		metadata += h.ownedBy(h.key(b.owner))
	}
	obj := h.parse(h.manifest(b.id, metadata))[0]
	_, err := h.client(obj).Create(h.Context(), obj, metav1.CreateOptions{FieldManager: b.writer})
	h.must(err)
	if obj.GetKind() == "PersistentVolumeClaim" {
		h.awaitBound("NAMESPACE-own/" + obj.GetName())
	}
	h.present = append(h.present, b)
}

// finalizeWith gives an object a finalizer, and plays an operator that needs other objects to clean up after it.
func (r *rig) finalizeWith(id string, needs ...string) {
	r.editAs("operator", id, `{"metadata": {"finalizers": ["example.com/clean-up"]}}`)
	ctx, name, client := r.Context(), r.named(id).GetName(), r.client(r.named(id))
	var checks []func()
	for _, need := range needs {
		name, client := r.named(need).GetName(), r.client(r.named(need))
		checks = append(checks, func() {
			if _, err := client.Get(ctx, name, metav1.GetOptions{}); apierrors.IsNotFound(err) {
				r.Errorf("the finalizer of %s has lost %s", id, need)
			}
		})
	}
	done := make(chan struct{})
	r.Cleanup(func() { <-done })
	go func() {
		defer close(done)
		// The wait also ends with the test, if the object stays.
		_ = wait.PollUntilContextCancel(ctx, 200*time.Millisecond, true, func(ctx context.Context) (bool, error) {
			live, err := client.Get(ctx, name, metav1.GetOptions{})
			return err == nil && live.GetDeletionTimestamp() != nil, nil
		})
		for _, check := range checks {
			check()
		}
		patch := []byte(`{"metadata": {"finalizers": null}}`)
		if _, err := client.Patch(context.WithoutCancel(ctx), name, types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
			r.Error(err)
		}
	}()
}

func (h *removalHistory) play() {
	// The user clears one obstacle at a time, so the last one has to block by itself.
	for slices.ContainsFunc(h.present, h.blocks) {
		err := h.command(mishap{}, false)
		if err == nil || h.Failed() {
			h.Fatalf("the removal was not blocked: %v", err)
		}
		at := slices.IndexFunc(h.present, func(b bystander) bool {
			_, name, _ := strings.Cut(b.id, "/")
			return h.blocks(b) && strings.Contains(full(err), "/"+name)
		})
		if at < 0 {
			h.Fatalf("the refusal names no obstacle: %s", full(err))
		}
		h.giveUp(at)
	}
	for i, m := range append(h.script.mishaps, mishap{}) {
		err := h.command(m, i == 0 && h.script.lateClaim)
		if err == nil {
			break
		}
		if m.kind == "" {
			h.Fatalf("the repeated command fails: %s", full(err))
		}
	}
	for _, b := range h.present {
		ours := b.writer == "" && b.id != claimOfSet
		if spared := b.id == ourDatabase && h.script.lateClaim; h.script.namespace || ours && !spared {
			h.Errorf("%s is left", b.id)
		}
	}
}

// destroyRest destroys the component if it was only pruned, and then the Namespace that it has not had.
func (h *removalHistory) destroyRest() {
	h.process()
	h.mustDestroy()

	var left []string
	for _, b := range h.present {
		left = append(left, h.key(b.id))
	}
	h.destroyNamespace(h.namespace+"-own", left...)
}

// blocks reports whether the removal cannot succeed beside an object. Without the Namespace, only a kept claim of
// the custom resource is at risk, because a StatefulSet can leave its claims behind.
func (h *removalHistory) blocks(b bystander) bool {
	return b.fate == mustSurvive && (h.script.namespace || b.annotation != "" && b.id != claimOfSet)
}

// giveUp does what a refusal asks of a user who does not need an obstacle.
func (h *removalHistory) giveUp(at int) {
	b := &h.present[at]
	if b.annotation != "" {
		h.annotateClaim(h.key(b.id), "terraform-provider-component/delete-policy: delete")
		b.fate = mustBeNamed
		return
	}
	h.remove(h.key(b.id))
	h.eventually(b.id+" is gone", func() bool { return h.live(h.key(b.id)) == nil })
	h.present = slices.Delete(h.present, at, at+1)
}

// process begins a new process of the provider.
func (h *removalHistory) process() {
	h.engine = h.newEngine(engine.Options{}, nil)
	h.engine.Access().Cluster = h.connection
}

// command saves a plan, applies it, and checks what has vanished.
func (h *removalHistory) command(m mishap, lateClaim bool) error {
	h.process()
	said, run, err := h.savePlan()
	if run == nil {
		return err
	}
	if lateClaim && h.live(h.key(ourDatabase)) != nil {
		h.add(bystander{id: "PersistentVolumeClaim/late", owner: ourDatabase, writer: "operator", fate: mustBeNamed})
	}
	h.process()
	ctx, cancel := context.WithCancel(h.Context())
	defer cancel()
	p, before := &unluckyProcess{mishap: m, cancel: cancel}, h.prior
	err = run(context.WithValue(ctx, unluckyKey{}, p))
	if p.hitAt() != "" && m.kills() {
		h.prior, err = before, context.Canceled
	}
	h.Logf("a run with a mishap at %q ends with: %v", p.hitAt(), err)
	h.eventually("the controllers have finished", h.isSettled)
	h.present = slices.DeleteFunc(h.present, func(b bystander) bool {
		vanished := h.live(h.key(b.id)) == nil
		if vanished && !h.mayVanish(b, said) {
			h.Errorf("%+v has vanished. The plan said:\n%s", b, said)
		}
		return vanished
	})
	return err
}

// mayVanish reports whether a user who has read the warnings of the plan can expect the loss of an object.
func (h *removalHistory) mayVanish(b bystander, said string) bool {
	switch b.fate {
	case mustBeNamed:
		return h.namesAsLost(said, b.id)
	case followsOwner:
		namedWithOwner := h.namesAsLost(said, b.id) && strings.Contains(said, "owned by "+h.place(b.owner))
		return namedWithOwner || h.live(h.key(b.owner)) == nil
	}
	return b.fate == isRemoved
}

// namesAsLost reports whether a warning about lost data has a line for an object.
func (h *removalHistory) namesAsLost(said, id string) bool {
	line := regexp.MustCompile(`^.* deleted with (its|their) data\n(.*\n)* +(` + h.key(id) + `|including ` + id + `)\s`)
	return slices.ContainsFunc(strings.Split(said, "Warning: "), line.MatchString)
}

// savePlan returns the warnings of a plan, and the function that applies it; nil if there is nothing to apply.
func (h *removalHistory) savePlan() (said string, run func(context.Context) error, _ error) {
	if h.script.command == byPrune {
		return h.savePrune()
	}
	stale := h.prior.Private
	h.refresh()
	if h.prior == nil {
		return "", nil, nil
	}
	prior := *h.prior
	if h.script.command == byRemovedBlock {
		prior.Private = stale
	}
	planned, warnings := h.passed(h.engine.PlanDelete(h.Context(), h.identity(), prior))
	request := engine.Deletion{Identity: h.identity(), Prior: prior, Timeout: patience, Approved: throughJSON(h.rig, planned)}
	return asPrinted(warnings), func(ctx context.Context) error {
		_, err := h.deleteInOrder(ctx, request)
		return err
	}, nil
}

func (h *removalHistory) savePrune() (said string, run func(context.Context) error, _ error) {
	h.write(configMap("rest"))
	approved, err := h.plan()
	if err != nil || approved.NothingToDo {
		return "", nil, err
	}
	return asPrinted(approved.Checked.Warnings), func(ctx context.Context) error {
		again, err := h.engine.Plan(ctx, h.component, h.prior, plan.Options{Apply: true, Approved: approved.Preview.Planned.KnownChanges()})
		if err != nil {
			return err
		}
		result, err := h.applyInOrder(ctx, again, approved.Preview.Planned.Objects)
		if result.Started {
			h.prior = &record.Prior{State: result.State, Private: stored(h.T, result.Private)}
		}
		return err
	}, nil
}

// isSettled reports whether no object is terminating or waits for the garbage collector.
func (h *removalHistory) isSettled() bool {
	if namespace := h.live(ownNamespaceID); namespace == nil || namespace.GetDeletionTimestamp() != nil {
		return namespace == nil
	}
	exists := map[types.UID]bool{h.mustLive(clusterWideOwner).GetUID(): true}
	for _, b := range h.present { // Owners come before their dependents.
		live := h.live(h.key(b.id))
		if live == nil {
			continue
		}
		if owners := live.GetOwnerReferences(); live.GetDeletionTimestamp() != nil || len(owners) > 0 && !exists[owners[0].UID] {
			return false
		}
		exists[live.GetUID()] = true
	}
	return true
}
