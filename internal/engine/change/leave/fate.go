package leave

import (
	"cmp"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Action is what happens to an object that leaves its component.
type Action int

const (
	// Delete deletes the object, with the data that the plan names.
	Delete Action = iota
	// DeleteWithoutPVCs deletes a StatefulSet, and leaves its PVCs even with whenDeleted: Delete.
	DeleteWithoutPVCs
	// Orphan leaves the object in the cluster, without an owner.
	Orphan
	// Spare leaves the object in the cluster, because its deletion would do harm. The component takes it back as its own
	// if the manifests contain it again.
	Spare
	// Unpatch takes the component's patch back from the object of somebody else.
	Unpatch
	// Postpone leaves the object in the record, and to a later apply.
	Postpone
	// KeepHook leaves a hook in the record, although the chart no longer renders it.
	KeepHook
)

// Reason says why an object is not deleted.
type Reason int

const (
	// NoReason is that of a deleted object.
	NoReason Reason = iota
	// Policy is the delete policy of the object or of the component.
	Policy
	// KeepMark asks Helm, Argo CD or Flux to keep the object. [Fate.For] names it.
	KeepMark
	// ChartCRD is a file of a chart's folder crds/, which Helm never deletes.
	ChartCRD
	// OfOthers means that the component has only used the object.
	OfOthers
	// Adopted means that the object existed before the component, and may serve others.
	Adopted
	// Patched means that the component has only set some fields, which get their former values.
	Patched
	// KeptPatch means that these fields keep the values of the patch.
	KeptPatch
	// Moved means that the component [Fate.For] takes the object over.
	Moved
	// Shared means that the component [Fate.For] uses a CRD, without taking it over.
	Shared
	// Awaited means that the reconcile policy has become "never".
	Awaited
	// Data means that the object has data whose loss no plan names.
	Data
	// Required means that the next pod of the workload [Fate.For] cannot start without the object.
	Required
	// Password means that a Secret may have the password for the data [Fate.For], which stays.
	Password
	// FormerHook means that the chart no longer renders a hook. Helm never prunes one, and charts rely on that.
	FormerHook
	// RunningPods means that pods of a former revision may still read the object.
	RunningPods
)

// Fate is what happens to one object that leaves its component, and why.
type Fate struct {
	Item   record.Item
	Action Action
	Reason Reason
	// For is the component, workload, data or mark that the reason names.
	For string

	// Only [Decide] sets the other fields.

	// Losses is the data that the action destroys.
	Losses Losses
	// IsInUse means that the manifests, or data that stays, still need the object, even if it stays for another reason.
	IsInUse bool
	// IsGone means that the object was cleaned up when its work was done, as with hook-succeeded.
	IsGone bool
}

// Stays reports whether the object remains in the cluster.
func (f *Fate) Stays() bool { return f.Action != Delete && f.Action != DeleteWithoutPVCs }

// IsRetained reports whether the object also remains in the record, so that no request is sent for it.
func (f *Fate) IsRetained() bool { return f.Action == Postpone || f.Action == KeepHook }

// StaysByItself reports whether the object stays although nobody has asked for that.
func (f *Fate) StaysByItself() bool {
	return f.Reason == Adopted || f.Action == Spare && f.Reason != Policy && f.Reason != KeepMark
}

// KeepsRunning reports whether a custom resource stays only for its PVCs.
func (f *Fate) KeepsRunning() bool { return f.Reason == Data && loss.IsCustom(f.Item.ID.GroupKind()) }

// SparesSecret reports whether the object is a spared Secret. It leaves before all other objects, because a later plan
// that finds its workload gone would see no reason to keep it.
func (f *Fate) SparesSecret() bool {
	return f.Action == Spare && f.Item.ID.GroupKind() == object.SecretKind
}

// Keep gives an object a reason to stay, which only the cluster or another component could tell. That is the only change
// to a fate after it is decided, so nothing can turn a kept object into a deleted one.
func (f *Fate) Keep(reason Reason, name string) {
	f.Reason = reason
	f.For = name
	f.Losses = nil

	switch reason {
	case Data, Required, Password:
		f.Action = Spare
	case Patched:
		f.Action = Unpatch
	case RunningPods:
		f.Action = Postpone
	case FormerHook:
		f.Action = KeepHook
	case Shared:
		// A spared CRD stays the component's own, although another one uses it.
		f.Action = max(f.Action, Orphan)
	default:
		f.Action = Orphan
	}
}

// Why tells the user why the object stays. It is empty for a deleted one.
func (f *Fate) Why() string {
	policy := "its delete policy is " + string(f.Item.DeletePolicy)
	if f.KeepsRunning() {
		return "it owns PVCs, and keeps running"
	}

	return map[Reason]string{
		Policy:      policy,
		KeepMark:    "it has " + f.For,
		ChartCRD:    "the chart keeps its CRDs",
		OfOthers:    "it belongs to another owner",
		Adopted:     "it existed before the component",
		Patched:     "it gets back the values that the patch has replaced",
		KeptPatch:   "it keeps the patched values, because " + policy,
		Moved:       "component " + f.For + " takes it over",
		Shared:      "component " + f.For + " uses it",
		Awaited:     "the component only waits for it now",
		Data:        "it may contain data",
		Required:    f.For + " still needs it",
		Password:    "it may have the password for " + cmp.Or(f.For, "data that stays"),
		FormerHook:  "Helm never prunes a hook",
		RunningPods: "running pods may still read it",
	}[f.Reason]
}

// Fates are those of several objects.
type Fates []*Fate

// Where returns the fates for which a condition holds.
func (all Fates) Where(holds func(*Fate) bool) Fates {
	return slices.DeleteFunc(slices.Clone(all), func(fate *Fate) bool { return !holds(fate) })
}

// With returns the fates with an action.
func (all Fates) With(action Action) Fates {
	return all.Where(func(fate *Fate) bool { return fate.Action == action })
}

// For returns the fates with a reason.
func (all Fates) For(reason Reason) Fates {
	return all.Where(func(fate *Fate) bool { return fate.Reason == reason })
}

// Deleted returns the objects that are deleted, and not those that stay.
func (all Fates) Deleted() map[object.ID]bool {
	deleted := map[object.ID]bool{}
	for _, fate := range all {
		if !fate.Stays() {
			deleted[fate.Item.ID] = true
		}
	}
	return deleted
}

// ByKey returns the fates by the keys of their objects.
func (all Fates) ByKey() map[string]*Fate {
	byKey := make(map[string]*Fate, len(all))
	for _, fate := range all {
		byKey[fate.Item.Key] = fate
	}
	return byKey
}

// Items returns the objects.
func (all Fates) Items() []record.Item {
	items := make([]record.Item, len(all))
	for i, fate := range all {
		items[i] = fate.Item
	}
	return items
}

// CRDs returns the CRDs among the objects.
func (all Fates) CRDs() crd.Index {
	crds := crd.Index{}
	for _, fate := range all {
		crds.Add(fate.Item.ID, fate.Item.Planned)
	}
	return crds
}

// KeepsCRDs reports whether no CRD is deleted.
func (all Fates) KeepsCRDs() bool {
	return !slices.ContainsFunc(all, func(fate *Fate) bool { return !fate.Stays() && fate.Item.ID.GroupKind() == crd.Kind })
}

// HaveVolumes reports whether one of the objects is storage, can request some, or stays for its PVCs.
func (all Fates) HaveVolumes() bool {
	return slices.ContainsFunc(all, func(fate *Fate) bool { return loss.HasVolumes(fate.Item.ID.GroupKind()) || fate.KeepsRunning() })
}

// Losses returns the data that is destroyed.
func (all Fates) Losses() (losses Losses) {
	for _, fate := range all {
		losses = append(losses, fate.Losses...)
	}
	return losses
}
