package record

import (
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/patch"
)

// Item is one object of the inventory, which is the record's list of the component's objects.
type Item struct {
	// Key names the object in plans and in the state. Unlike ID, it lacks a namespace that only the cluster knows.
	Key string    `json:"key"`
	ID  object.ID `json:"id"`
	Traits
	// UID is that of the applied object. It is empty in records before format 13, and in an item that
	// comes from private state because the record is lost.
	UID types.UID `json:"uid,omitempty"`

	// ApplyOrder is the wave of the object. Lower ones are applied first.
	ApplyOrder int `json:"applyOrder,omitempty"`
	// PurgeOrder is the wave after which the apply deletes the object again, such as a Job that is only needed
	// during the rollout. It is nil for an object that stays.
	PurgeOrder *int `json:"purgeOrder,omitempty"`
	// ReadyWhen is the condition in CEL that says when the object is ready; empty for none.
	ReadyWhen string `json:"readyWhen,omitempty"`
	// FailedWhen is the condition in CEL that says when the object has failed; empty for none.
	FailedWhen string `json:"failedWhen,omitempty"`
	// Expires means that the object is a Job which Kubernetes deletes some time after it has
	// finished (ttlSecondsAfterFinished). Once the Job is applied, the live object decides this.
	Expires bool `json:"expires,omitempty"`
	// IgnoresReplicas means that ignore_fields leaves the replicas of an autoscaled workload to others.
	IgnoresReplicas bool `json:"ignoresReplicas,omitempty"`

	// Digest is the keyed hash of the manifest that was last applied, or [CreateOnceDigest]. It is empty if the
	// object is still to be written, for example because it is new.
	Digest      string    `json:"digest"`
	Phase       ItemPhase `json:"phase"`
	LastApplied time.Time `json:"lastApplied,omitzero"`
	// Planned is the object as the plan shows it: canonical JSON, masked and with large values elided. It is empty
	// until the object is applied for the first time.
	Planned string `json:"planned,omitempty"`
	// Live is a keyed hash of the fields of the live object that the component applies. It was
	// taken when the component was Ready.
	Live string `json:"live,omitempty"`
	// ElidedHashes are keyed hashes of the live values that Planned elides, by JSON pointer, taken
	// together with Live. For a Helm release, they come from its manifest.
	ElidedHashes map[string]string `json:"folded,omitempty"`
	// Undo has the former values of a patched object; nil until the component patches it.
	Undo *patch.Undo `json:"undo,omitempty"`
	// NamedPVCs are the PVCs whose loss a plan has announced together with this Namespace. If the deletion
	// is interrupted, the next plan announces them again, although their StatefulSets are gone.
	NamedPVCs loss.NamedLosses `json:"claims,omitempty"`
}

// Traits are what both the record and Terraform's private state keep of an object. They are enough to
// delete the object, even if the record is lost.
type Traits struct {
	APIVersion string `json:"apiVersion"`
	// Namespaced says how the type was served, so that objects can be listed without discovery.
	Namespaced  bool `json:"namespaced,omitempty"`
	DeleteOrder int  `json:"deleteOrder,omitempty"`
	// DependsOn are the objects that are deleted after this one.
	DependsOn []object.ID `json:"dependsOn,omitempty"`
	// DeletePolicy is the effective policy of the last apply. The manifest may be gone when it is
	// needed.
	DeletePolicy component.DeletePolicy `json:"deletePolicy,omitempty"`
	// DeleteExplicit means that an annotation of the object sets the policy.
	DeleteExplicit bool `json:"deleteExplicit,omitempty"`
	// Managed means that the component itself provides the type of the object, for example with a CRD.
	Managed bool `json:"managed,omitempty"`
	// Hook means that the object runs as a Helm hook. It is neither compared nor pruned.
	Hook bool `json:"hook,omitempty"`
	// Adopted means that the object existed before the component owned it.
	Adopted bool `json:"adopted,omitempty"`
	// LiveIsNewer means that a CRD has kept the newer content that somebody else has installed.
	LiveIsNewer bool `json:"superseded,omitempty"`
	// HookEdit is what a post- hook has done to the applied fields since the object was last written; nil if nothing.
	HookEdit *HookEdit `json:"hookEdit,omitempty"`
	// Controlled means that a controller owns the object through an owner reference. If it is also Adopted, it is
	// orphaned instead of deleted, unless DeleteExplicit is set.
	Controlled bool `json:"controlled,omitempty"`
	// OwnedByOthers means that the component only uses the object, which belongs to another owner.
	OwnedByOthers bool `json:"shared,omitempty"`
	// IsPatch means that the component only sets some fields of the object, which is also OwnedByOthers.
	IsPatch bool `json:"patch,omitempty"`
	// Postponed means that the object is no longer rendered, but that only a later apply deletes it. An example
	// is a ConfigMap that old pods still mount.
	Postponed bool `json:"postponed,omitempty"`
	// PasswordOf are the PVCs whose generated password a Secret may have, because their users have ever read it. A name
	// such as "data-db-*" stands for the PVCs of a StatefulSet, and a custom resource for those that it owns.
	PasswordOf []object.ID `json:"passwordOf,omitempty"`
	// Ignored are the JSON pointers to the planned fields that are left to others.
	Ignored []string `json:"ignored,omitempty"`
	// Converted are the planned values that the schema has demanded in another type.
	Converted Conversions `json:"converted,omitempty"`
	// Repeated are the JSON pointers to the planned list items that were not sent, because they repeat the item before.
	Repeated []string `json:"repeated,omitempty"`
	// IgnoredPatterns are the patterns behind Ignored. They can also match fields that only the live object has.
	IgnoredPatterns []string `json:"ignoredPatterns,omitempty"`
	// ConfigChange is the value of a workload's [object.ConfigChangeAnnotation]. An apply saves it before its first write,
	// so that the restart is still due if the apply ends between a ConfigMap and its workload.
	ConfigChange string `json:"configChange,omitempty"`
	// Changed is the object's entry in the attribute "changes" as the last apply has planned it; empty after an import.
	Changed string `json:"changed,omitempty"`
}

// AsksForDeletion reports whether the object's own annotation sets the delete policy "delete". Only that overrides the
// reasons for which an object is spared. A policy such as orphan-on-delete is a request to keep it.
func (t Traits) AsksForDeletion() bool {
	return t.DeleteExplicit && t.DeletePolicy == component.DeleteDelete
}

// ItemOf returns the inventory entry for a rendered object. It copies the policies, because a refresh or a
// destroy has no manifests. What only an apply can know, such as UID and Phase, stays empty.
func ItemOf(want *component.Want) Item {
	item := Item{
		Key: want.Key,
		ID:  want.ID,
		Traits: Traits{
			APIVersion:      want.Object.GetAPIVersion(),
			Namespaced:      want.Type.Namespaced,
			Managed:         want.Managed,
			Hook:            want.Hook != nil,
			IsPatch:         want.IsPatch(),
			IgnoredPatterns: want.Ignored,
			ConfigChange:    object.ConfigChangeOf(want.Object.Object),
			DeleteOrder:     want.Policies.DeleteOrder,
			DependsOn:       want.Policies.DependsOn,
			DeletePolicy:    want.Policies.Delete,
			DeleteExplicit:  want.Policies.DeleteExplicit,
		},
		ApplyOrder: want.Policies.ApplyOrder,
		PurgeOrder: want.Policies.PurgeOrder,
		Expires:    Expires(want.Object),
		Digest:     want.Digest,
		ReadyWhen:  want.Policies.StatusHints.ReadyWhen,
		FailedWhen: want.Policies.StatusHints.FailedWhen,
		// The replicas of every autoscaled workload are among the IgnoredPatterns. A refresh must know whether
		// the user ignores them, too, because a workload that somebody has scaled to zero is then no surprise.
		IgnoresReplicas: want.Autoscaled && want.IgnoresReplicas(),
	}

	if want.Policies.Reconcile != component.ReconcileAbsent {
		item.FollowKeepMark(want.Object)
	}
	return item
}

// Expires reports whether an object is a Job that Kubernetes deletes some time after it has finished.
func Expires(obj *unstructured.Unstructured) bool {
	_, hasTTL, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "ttlSecondsAfterFinished")
	return hasTTL && obj.GroupVersionKind().GroupKind() == object.JobKind
}

// ItemPhase is the state of one object of the inventory.
type ItemPhase string

// The states of an object. Completing and Completed are those of an object with a PurgeOrder, during and
// after its deletion.
const (
	Scheduled         ItemPhase = "ScheduledForApplication"
	Creating          ItemPhase = "Creating"
	Updating          ItemPhase = "Updating"
	ItemReady         ItemPhase = "Ready"
	Completing        ItemPhase = "Completing"
	Completed         ItemPhase = "Completed"
	DeletionScheduled ItemPhase = "ScheduledForDeletion"
	ItemDeleting      ItemPhase = "Deleting"
)

// Purged reports whether an apply has deleted the object because of its PurgeOrder, or is about to. The
// item stays in the inventory, so that the object is only applied again if its manifest changes.
func (i *Item) Purged() bool { return i.Phase == Completed || i.Phase == Completing }

// MayBeAbsent reports whether it is no drift if the cluster lacks the object. Either it was purged, or it is
// a Job that has finished, and that Kubernetes deletes after ttlSecondsAfterFinished.
func (i *Item) MayBeAbsent() bool {
	isFinishedAndExpires := i.Expires && i.Phase == ItemReady
	return i.Purged() || isFinishedAndExpires
}

// CreateOnceDigest replaces the digest of an object that is created once and never updated.
const CreateOnceDigest = "__once__"
