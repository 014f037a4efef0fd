package leave

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// Loss is data, such as a PVC, that a plan names in a warning and in its overview. An apply may only destroy what its
// plan has named.
type Loss struct {
	loss.Data
	// DataOwner is the object whose request destroys the data.
	DataOwner object.ID
	Cause     Cause
	// Orphaned means that the PVC of a custom resource has a delete policy that keeps it. Kubernetes would still
	// delete it with its owner, so it blocks that deletion.
	Orphaned bool
	// Unwanted means that the data owner is deleted because it has the reconcile policy absent.
	Unwanted bool
}

// Cause is the kind of request that destroys data.
type Cause int

// The causes. A purge deletes an object with the annotation purge-order when its work is done. PurgeOfNew is the purge
// of an object that the same apply creates. MayUpdate is an update whose content is known only at apply.
const (
	Deletion Cause = iota
	Recreation
	Purge
	PurgeOfNew
	Update
	MayUpdate
)

// Losses are all data that a plan names. Like planned values, they depend only on the configuration and
// on prior state. So Terraform's second plan names nothing that the approved one has not.
type Losses []Loss

// NamedLosses returns the existing data that the apply may destroy. That excludes what it creates and then purges.
func (l Losses) NamedLosses() (namedLosses loss.NamedLosses) {
	for _, lost := range l {
		if lost.Cause != PurgeOfNew {
			namedLosses = append(namedLosses, lost.Data)
		}
	}
	return namedLosses
}

// Keys returns the sorted keys of the existing data that the apply may destroy.
func (l Losses) Keys() []string {
	return slices.Compact(slices.Sorted(slices.Values(loss.Keys(l.NamedLosses()))))
}

// Sure returns the losses that do not depend on content which is known only at apply.
func (l Losses) Sure() Losses {
	return slices.DeleteFunc(slices.Clone(l), func(lost Loss) bool { return lost.Cause == MayUpdate })
}

// Among returns the losses with one of the keys.
func (l Losses) Among(keys []string) Losses {
	return slices.DeleteFunc(slices.Clone(l), func(lost Loss) bool {
		return !slices.Contains(keys, lost.ID.String())
	})
}

// LossesOf returns the data that a request destroys. after has the object's replicas and retention policies after the
// request, and is nil for a deletion.
//
// It names the PVCs of a StatefulSet only if its policy was Delete at the refresh. Otherwise, every plan with unknown
// manifests would have to name the PVCs of every StatefulSet.
func LossesOf(live loss.Snapshot, after loss.Rules, cause Cause) Losses {
	deletesAll := after == nil && live.Rules.DeletesPVCs()
	deletesSurplus := after != nil && live.Rules.DeletesSurplusPVCs()
	keepsPVCs := live.ID.GroupKind() == object.StatefulSetKind && !deletesAll && !deletesSurplus
	if live.Gone || keepsPVCs {
		return nil
	}

	if cause == Purge {
		// A PVC that was never bound has no data. But the apply itself may bind it before it purges it.
		live.Unbound = false
	}

	var losses Losses
	for _, data := range loss.DestroyedData(live.DataOwner, after) {
		losses = append(losses, Loss{Data: data, DataOwner: live.ID, Cause: cause})
	}
	return losses
}

// LossesOfUnwanted returns the data that is deleted with an object whose reconcile policy is absent.
func LossesOfUnwanted(live loss.Snapshot) Losses {
	losses := LossesOf(live, nil, Deletion)
	for i := range losses {
		losses[i].Unwanted = true
	}
	return losses
}

// WorstRules destroy all that a write can destroy. They stand in for a manifest that is not known yet.
var WorstRules = loss.Rules{loss.Replicas: "0", loss.WhenScaled: loss.Delete, loss.ReclaimPolicy: loss.Delete}

// RespectOrphanPolicies applies the delete policies of the PVCs whose owners are deleted. The PVC of a StatefulSet is
// no loss if its policy keeps it. That of a custom resource stays in the list as [Loss.Orphaned]. deletion is true for
// a destroy, and false for a prune or purge.
func RespectOrphanPolicies(losses Losses, deletion bool) Losses {
	for i, lost := range losses {
		// No annotation keeps Kubernetes from deleting the PVC of a replica that an update removes.
		losses[i].Orphaned = lost.Cause != Update && component.DeletePolicy(lost.Policy).Orphans(deletion)
	}

	// To keep the PVC of a StatefulSet, it is enough to leave it out of the losses. The apply then deletes the
	// StatefulSet without it, and refuses to delete its Namespace.
	return slices.DeleteFunc(losses, func(lost Loss) bool {
		return lost.Orphaned && !loss.IsCustom(lost.DataOwner.GroupKind())
	})
}

// addLosses gives each fate the data that its action destroys.
func (d *decider) addLosses(fates Fates) {
	if d.Occasion == Destroy || d.Occasion == Replace {
		return // Only a plan names losses.
	}

	for _, fate := range fates {
		switch live := d.snapshotOf(fate.Item); fate.Action {
		case Unpatch:
			// That keeps the object, but can lower the replicas of a StatefulSet or change a reclaim policy.
			fate.Losses = LossesOf(live, live.RulesRestored(), Update)
		case Delete:
			fate.Losses = LossesOf(live, nil, Deletion)
		}
	}

	d.addPVCsInNamespaces(fates)
	for _, fate := range fates {
		fate.Losses = RespectOrphanPolicies(fate.Losses, d.Occasion.removesComponent())
	}
}

// addPVCsInNamespaces adds the PVCs of the deleted StatefulSets whose Namespaces are deleted, too, and those that
// an interrupted deletion has left there. A safeguard lets these PVCs go only if the plan names each one. PVCs
// with a manifest have their own policy.
func (d *decider) addPVCsInNamespaces(fates Fates) {
	named := sets.New[object.ID]()
	for _, lost := range fates.Losses() {
		named.Insert(lost.ID)
	}
	withManifest := sets.New[string]()
	for _, item := range d.private {
		withManifest.Insert(item.ID)
	}

	// StatefulSets come first, so that a PVC in both lists is named with its StatefulSet as the owner.
	for _, kind := range []schema.GroupKind{object.StatefulSetKind, object.NamespaceKind} {
		for _, fate := range fates {
			if fate.Action != Delete || fate.Item.ID.GroupKind() != kind {
				continue
			}

			snapshot := d.snapshotOf(fate.Item)
			for _, pvc := range snapshot.AllPVCs() {
				namespace := object.ID{Kind: object.NamespaceKind.Kind, Name: pvc.ID.Namespace}
				if named.Has(namespace) && !withManifest.Has(pvc.ID.String()) && !named.Has(pvc.ID) {
					fate.Losses = append(fate.Losses, Loss{Data: pvc, DataOwner: fate.Item.ID, Cause: Deletion})
					named.Insert(pvc.ID)
				}
			}
		}
	}
}

// PossibleLosses returns the data that an apply may destroy, if its manifests are not known yet.
func PossibleLosses(prior *record.Prior, c component.Component) Losses {
	// Each object may be pruned, unless its deletion is postponed and pods still need it.
	items := prior.Items()
	losses := Decide(Input{
		Occasion:  UnknownManifests,
		Leaving:   items,
		Baseline:  record.Baseline{Prior: prior},
		MovesTo:   prior.Private.MovesTo,
		Component: c,
		Retention: &Retention{EndsPostponements: true},
	}).Losses()

	// Each may also get the worst possible update.
	for _, item := range items {
		if prior.Private.MovesTo[item.Key] == "" {
			losses = append(losses, LossesOf(SnapshotOf(prior, item.Key, item.ID), WorstRules, MayUpdate)...)
		}
	}

	for key, live := range prior.Private.DataOwners {
		if prior.Changes[key] == overview.Present.String() {
			// The object has the reconcile policy absent, and the refresh has found it.
			losses = append(losses, LossesOfUnwanted(live)...)
		} else if live.Disposable {
			// Its annotations ask for a recreation or a purge.
			live.Unbound = false // The apply may bind the PVC before it purges it.
			losses = append(losses, LossesOf(live, nil, Recreation)...)
		}
	}
	return losses
}
