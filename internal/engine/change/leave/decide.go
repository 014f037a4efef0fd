package leave

import (
	"cmp"
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Decide returns the fate of each object that leaves, in the order of the input.
func Decide(in Input) Fates {
	if len(in.Leaving) == 0 {
		return nil
	}

	d := newDecider(in)
	fates := make(Fates, len(in.Leaving))
	for i, item := range in.Leaving {
		fates[i] = d.fateOf(item)
	}
	d.addLosses(fates)
	d.addPasswordOf(fates)
	return fates
}

// fateOf has the rules that depend on the fates of other objects. The first match wins.
func (d *decider) fateOf(item record.Item) *Fate {
	fate := d.ownFateOf(item)
	data, hasPassword := d.passwordFor(item)
	fate.IsInUse = fate.IsInUse || hasPassword

	switch {
	case d.isFormerHook(item):
		return d.retained(item, FormerHook)
	case d.staysPostponed(item):
		// This outranks a policy or data that the object has got since then, so that an empty plan stays empty.
		return d.retained(item, RunningPods)
	case hasPassword && fate.mayGetPassword():
		// This precedes the next case. A later apply would know nothing of the volume, and delete its password.
		fate.Keep(Password, data)
	case !fate.Stays() && d.mayBeReadByFormerPods(item):
		return d.retained(item, RunningPods)
	}
	return fate
}

// ownFateOf has the rules that need only the object and the manifests. The first match wins, and gives the reason that
// the user reads.
func (d *decider) ownFateOf(item record.Item) *Fate {
	fate := d.byPolicy(item)
	isAwaited := d.awaited.Has(item.Key)
	workload := d.workloadRequiring(item)
	fate.IsInUse = isAwaited || workload != ""
	fate.IsGone = d.private[item.Key].Absent

	switch successor := d.MovesTo[item.Key]; {
	case successor != "":
		fate.Keep(Moved, successor)
	case fate.Stays():
		// A policy keeps it, or it is not the component's to delete.
	case isAwaited:
		fate.Keep(Awaited, "")
	case workload != "":
		fate.Keep(Required, workload)
	case d.hasDataToKeep(item):
		fate.Keep(Data, "")
	case item.ID.GroupKind() == object.StatefulSetKind && d.sparesDataOf(item):
		fate.Action = DeleteWithoutPVCs
	}
	return fate
}

// decider has what the rules look up. Each part is computed at most once, so that the time grows only with the component.
type decider struct {
	Input
	// prior is empty for a create.
	prior *record.Prior
	// private and recorded are the inventories of private state and of the record, by key.
	private  map[string]record.PrivateItem
	recorded map[string]record.Item
	// These are the keys of [Manifests].
	wanted, awaited, unwanted sets.Set[string]

	// stateItems returns the inventory as the state has it.
	stateItems         func() []record.Item
	disposedNamespaces func() sets.Set[string]
	deletedRoots       func() cascadeRoots
	users              func() podUsers
	keepsFormerPods    func() sets.Set[string]
	// passwords returns the Secrets that stay for data: that data, by key.
	passwords func() map[string]string
}

func newDecider(in Input) *decider {
	d := &decider{
		Input:    in,
		prior:    cmp.Or(in.Baseline.Prior, &record.Prior{}),
		recorded: map[string]record.Item{},
		wanted:   keysOf(in.Manifests.Wants),
		awaited:  keysOf(in.Manifests.Awaited),
		unwanted: keysOf(in.Manifests.Unwanted),
	}
	d.private = d.prior.Private.Items()
	if !in.Occasion.removesComponent() {
		for _, item := range in.Baseline.Inventory() {
			d.recorded[item.Key] = item
		}
	}

	d.stateItems = sync.OnceValue(d.prior.Items)
	d.disposedNamespaces = sync.OnceValue(d.findDisposedNamespaces)
	d.deletedRoots = sync.OnceValue(d.findDeletedRoots)
	d.users = sync.OnceValue(d.findUsers)
	d.keepsFormerPods = sync.OnceValue(d.findNamespacesWithLateUpdates)
	d.passwords = sync.OnceValue(d.findPasswords)
	return d
}

func keysOf(wants []*component.Want) sets.Set[string] {
	keys := make(sets.Set[string], len(wants))
	for _, want := range wants {
		keys.Insert(want.Key)
	}
	return keys
}

// isDesired reports whether the component has an object after the apply, or waits for it.
func (d *decider) isDesired(key string) bool {
	_, isPlanned := d.Manifests.Objects[key]
	return isPlanned || d.awaited.Has(key)
}

// idOf returns the ID of a manifest with a namespace. Only the cluster knows the scope of a custom kind.
func (d *decider) idOf(want *component.Want) object.ID {
	id := want.ID
	id.Namespace = cmp.Or(id.Namespace, d.Component.ObjectNamespace())
	return id
}
