package leave

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// retained returns the fate of an object that stays in the record, with the item that the record has.
func (d *decider) retained(item record.Item, reason Reason) *Fate {
	fate := &Fate{Item: d.recorded[item.Key]}
	fate.Keep(reason, "")
	return fate
}

// mayRetain reports whether an object can stay in the record.
func (d *decider) mayRetain(item record.Item) bool {
	_, isRecorded := d.recorded[item.Key]
	return d.Retention != nil && isRecorded && !d.isDesired(item.Key)
}

// IsUnprunedHook reports whether an object is a hook that stays when the chart no longer renders it. A hook does leave
// if its own annotation asks for the deletion, or if it moves to another component.
func IsUnprunedHook(item record.Item, movesTo map[string]string) bool {
	return item.Hook && !item.AsksForDeletion() && movesTo[item.Key] == ""
}

// isFormerHook reports whether the record keeps a hook that the chart no longer renders.
func (d *decider) isFormerHook(item record.Item) bool {
	if d.Occasion == UnknownManifests || !d.mayRetain(item) || !IsUnprunedHook(d.recorded[item.Key], d.MovesTo) {
		return false
	}

	// A hook that no longer exists is no reason for an apply, so it stays in the state until the next revision.
	// If the state lacks it, forgetting it changes no planned object.
	mayForget := d.Retention.IsNewRevision || d.prior.Objects[item.Key] == ""
	isGone := d.private[item.Key].Absent && mayForget
	roots := d.deletedRoots()
	return !isGone && !roots.namespaces.Has(item.ID.Namespace) && !roots.groups.Has(item.ID.Group)
}

// cascadeRoots are the names of Namespaces, and the API groups of CRDs, whose deletion takes other objects along.
type cascadeRoots struct{ namespaces, groups sets.Set[string] }

func (d *decider) findDeletedRoots() cascadeRoots {
	roots := cascadeRoots{namespaces: sets.New[string](), groups: sets.New[string]()}
	for _, item := range d.recorded {
		kind := item.ID.GroupKind()
		isRoot := kind == object.NamespaceKind || kind == crd.Kind
		if !isRoot || item.Hook || d.isDesired(item.Key) || d.ownFateOf(item).Stays() {
			continue
		}

		if kind == object.NamespaceKind {
			roots.namespaces.Insert(item.ID.Name)
			continue
		}
		// The name of a CRD is its plural and its group, as in certificates.cert-manager.io.
		_, group, _ := strings.Cut(item.ID.Name, ".")
		roots.groups.Insert(group)
	}
	return roots
}

// mayPostpone reports whether an update has a deletion that it can put off. An object that is purged or expires has none.
func (d *decider) mayPostpone(item record.Item) bool {
	recorded := d.recorded[item.Key]
	return d.mayRetain(item) && !recorded.MayBeAbsent()
}

// staysPostponed reports whether the deletion that an earlier apply has put off is still not due.
func (d *decider) staysPostponed(item record.Item) bool {
	lastSeen := d.private[item.Key]
	if !lastSeen.Postponed || !d.mayPostpone(item) {
		return false
	}
	return !lastSeen.Unused || !d.Retention.EndsPostponements
}

// mayBeReadByFormerPods reports whether the deletion of a ConfigMap or Secret has to wait for running pods.
//
// Each change of a ConfigMap with a hash in its name creates a new object, and removes the old one. If the apply ends
// while pods of the former revision still run, they need the old object to start again. So it stays until a refresh
// finds that no pod reads it, and the next apply deletes it.
//
// A plan can only predict that from the configuration. The apply also asks the pods, and postpones whatever else they need.
func (d *decider) mayBeReadByFormerPods(item record.Item) bool {
	// The state has no text of a missing object.
	mayBeInUse := object.IsConfig(item.ID) && d.prior.Objects[item.Key] != "" && !d.private[item.Key].Unused
	if !mayBeInUse || !d.mayPostpone(item) {
		return false
	}
	// An apply that does not wait for readiness ends before any rollout does.
	return d.Component.Wait == component.WaitApplied || d.keepsFormerPods().Has(item.ID.Namespace)
}

// findNamespacesWithLateUpdates returns the namespaces in which pods can outlive an apply that changes their workload.
func (d *decider) findNamespacesWithLateUpdates() sets.Set[string] {
	namespaces := sets.New[string]()
	for _, want := range d.Manifests.Wants {
		if updatesLater(want) {
			namespaces.Insert(want.ID.Namespace)
		}
	}
	return namespaces
}

// updatesLater reports whether a workload counts as ready before all of its pods are updated.
func updatesLater(want *component.Want) bool {
	spec, _ := want.Object.Object["spec"].(map[string]any)
	if _, isWorkload, _ := unstructured.NestedFieldNoCopy(spec, "template", "spec"); !isWorkload {
		return false
	}

	// These strategies leave pods at the former template, and the user's own condition for readiness may accept that.
	strategy := object.StrategyOf(want.Object.Object)
	holdsBackPods := strategy.Paused || strategy.OnDelete || strategy.Partition > 0
	return holdsBackPods || want.Policies.StatusHints.HasReadyWhen()
}
