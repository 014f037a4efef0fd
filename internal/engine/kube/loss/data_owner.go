package loss

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// DataOwner is what [Of] needs to know about a live object.
type DataOwner struct {
	ID  object.ID `json:"id"`
	UID types.UID `json:"uid,omitempty"`
	// Gone means that the object does not exist, or is being deleted.
	Gone  bool  `json:"gone,omitempty"`
	Rules Rules `json:"rules,omitempty"`
	// PVCUID is the UID of the PVC of a volume. Released means that the volume has lost that PVC.
	Released bool      `json:"released,omitempty"`
	PVCUID   types.UID `json:"claim,omitempty"`
	// Unbound means that a PVC holds no data; see [IsUnbound].
	Unbound bool `json:"unbound,omitempty"`
	// PVCs are those of a StatefulSet or a custom resource. For a Namespace, they are those that an unfinished
	// deletion was allowed to take along.
	PVCs []PVC `json:"claims,omitempty"`
}

// PVC is a PersistentVolumeClaim that a StatefulSet has created from a template, or that a custom resource owns.
type PVC struct {
	// Namespace is empty if it is that of the data owner.
	Namespace string    `json:"namespace,omitempty"`
	Name      string    `json:"name"`
	UID       types.UID `json:"uid,omitempty"`
	Ordinal   int       `json:"ordinal"`
	// Owned means that the PVC is a dependent of the data owner.
	Owned bool `json:"owned,omitempty"`
	// Surplus means that the PVC still has a pod, although the StatefulSet no longer has that replica.
	Surplus bool `json:"surplus,omitempty"`
	// Policy is the delete policy in the Annotations, which are not stored.
	Policy      string            `json:"policy,omitempty"`
	Annotations map[string]string `json:"-"`
}

// DataOwnerOf reads what decides whether a request for a live object destroys data. It leaves out the PVCs.
// manager is the field manager of the provider.
func DataOwnerOf(live *unstructured.Unstructured, manager string) DataOwner {
	dataOwner := DataOwner{ID: object.IDOf(live), UID: live.GetUID(), Gone: live.GetDeletionTimestamp() != nil, Unbound: IsUnbound(live, manager)}
	if !IsCustom(dataOwner.ID.GroupKind()) {
		// Only its operator knows what the fields of a custom resource mean.
		dataOwner.Rules = RulesOf(live.Object)
	}
	phase, _, _ := unstructured.NestedString(live.Object, "status", "phase")
	hasLostPVC := phase == string(corev1.VolumeReleased) || phase == string(corev1.VolumeFailed)
	if dataOwner.ID.GroupKind() == object.VolumeKind {
		pvc, _, _ := unstructured.NestedString(live.Object, "spec", "claimRef", "uid")
		dataOwner.Released = hasLostPVC
		dataOwner.PVCUID = types.UID(pvc)
	}
	return dataOwner
}

// HasData reports whether the object has to stay for its data to stay. A StatefulSet does not, because its
// PVCs can be detached.
func (h *DataOwner) HasData() bool {
	isDataItself := IsData(h.ID.GroupKind()) && !h.Unbound
	return isDataItself || h.OwnsPVCs()
}

// OwnsPVCs reports whether the object is a custom resource with PVCs.
func (h *DataOwner) OwnsPVCs() bool { return IsCustom(h.ID.GroupKind()) && len(h.PVCs) > 0 }

// FindApproved gives a Namespace those of the approved PVCs that still exist.
func (h *DataOwner) FindApproved(approved NamedLosses, pvcs []metav1.PartialObjectMetadata) {
	for _, pvc := range pvcs {
		id := object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.Namespace, Name: pvc.Name}
		if pvc.DeletionTimestamp == nil && approved.Has(Data{ID: id, UID: pvc.UID}) {
			h.PVCs = append(h.PVCs, PVC{Namespace: pvc.Namespace, Name: pvc.Name, UID: pvc.UID, Annotations: pvc.Annotations})
		}
	}
}

// PVCPrefixes returns how the names of the PVCs of a StatefulSet begin, such as "data-db-".
func PVCPrefixes(set string, content map[string]any) []string {
	var prefixes []string
	for _, pointer := range jsonvalue.Expand(content, "/spec/volumeClaimTemplates/*/metadata/name") {
		name, _ := jsonvalue.ValueAt(content, pointer)
		prefixes = append(prefixes, fmt.Sprintf("%v-%s-", name, set))
	}
	return prefixes
}

// FindPVCs picks the PVCs of a StatefulSet from those of its namespace. It leaves out the PVCs
// that Kubernetes deletes anyway.
func (h *DataOwner) FindPVCs(prefixes []string, pvcs []metav1.PartialObjectMetadata) {
	for i := range pvcs {
		pvc := &pvcs[i]
		ownedByPod := slices.ContainsFunc(pvc.OwnerReferences, func(ref metav1.OwnerReference) bool {
			return ref.Kind == object.PodKind.Kind
		})
		for _, prefix := range prefixes {
			ordinal, fromTemplate := ordinalIn(pvc.Name, prefix)
			if fromTemplate && pvc.DeletionTimestamp == nil && !ownedByPod {
				h.PVCs = append(h.PVCs, PVC{Name: pvc.Name, UID: pvc.UID, Ordinal: ordinal, Owned: h.owns(pvc), Annotations: pvc.Annotations})
			}
		}
	}
}

// AssumePVCs gives a StatefulSet the PVCs of its replicas, if the real ones cannot be read.
func (h *DataOwner) AssumePVCs(prefixes []string) {
	first, end := h.Rules.ordinals()
	for _, prefix := range prefixes {
		for ordinal := first; ordinal < end; ordinal++ {
			h.PVCs = append(h.PVCs, PVC{Name: prefix + strconv.Itoa(ordinal), Ordinal: ordinal})
		}
	}
}

// HasFormerReplicas reports whether a StatefulSet has PVCs of replicas that it no longer has.
func (h *DataOwner) HasFormerReplicas() bool {
	return slices.ContainsFunc(h.PVCs, func(pvc PVC) bool { return !h.Rules.hasReplica(pvc.Ordinal) })
}

// FindPods notes the former replicas that still have a pod which the StatefulSet controls or would adopt.
func (h *DataOwner) FindPods(pods []metav1.PartialObjectMetadata) {
	var ordinals []int
	for i := range pods {
		pod := &pods[i]
		adoptable := metav1.GetControllerOf(pod) == nil && pod.DeletionTimestamp == nil
		belongsToSet := adoptable || h.owns(pod)
		if ordinal, ok := ordinalIn(pod.Name, h.ID.Name+"-"); ok && belongsToSet {
			ordinals = append(ordinals, ordinal)
		}
	}
	for i, pvc := range h.PVCs {
		h.PVCs[i].Surplus = !h.Rules.hasReplica(pvc.Ordinal) && slices.Contains(ordinals, pvc.Ordinal)
	}
}

// AssumePods gives all former replicas a pod, if the pods cannot be read and the StatefulSet has too many.
func (h *DataOwner) AssumePods(live *unstructured.Unstructured) {
	first, end := h.Rules.ordinals()
	pods, _, _ := unstructured.NestedInt64(live.Object, "status", "replicas")
	hasTooManyPods := pods > int64(end-first)
	for i, pvc := range h.PVCs {
		h.PVCs[i].Surplus = !h.Rules.hasReplica(pvc.Ordinal) && hasTooManyPods
	}
}

// owns reports whether an object has an owner reference to the data owner. Without a UID, it goes by kind and name.
func (h *DataOwner) owns(dependent metav1.Object) bool {
	return slices.ContainsFunc(dependent.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
		if h.UID != "" {
			return ref.UID == h.UID
		}
		kind := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind()
		return ref.Name == h.ID.Name && kind == h.ID.GroupKind()
	})
}

// runs reports whether a PVC has a pod, or can get one at any time. The controller of a StatefulSet
// applies the retention policy only to such PVCs.
func (h *DataOwner) runs(pvc PVC) bool { return pvc.Surplus || h.Rules.hasReplica(pvc.Ordinal) }

// AllPVCs returns the PVCs of the data owner, whether or not Kubernetes deletes them with it.
func (h *DataOwner) AllPVCs() []Data { return h.selectPVCs(func(PVC) bool { return true }) }

func (h *DataOwner) selectPVCs(chosen func(PVC) bool) []Data {
	var all []Data
	for _, pvc := range h.PVCs {
		if !chosen(pvc) {
			continue
		}
		id := object.ID{Kind: object.PVCKind.Kind, Namespace: cmp.Or(pvc.Namespace, h.ID.Namespace), Name: pvc.Name}
		data := Data{ID: id, UID: pvc.UID, Policy: pvc.Policy}
		if h.OwnsPVCs() {
			data.Owner = h.ID
		}
		all = append(all, data)
	}
	return all
}

func ordinalIn(name, prefix string) (int, bool) {
	digits, found := strings.CutPrefix(name, prefix)
	ordinal, err := strconv.Atoi(digits)
	return ordinal, found && err == nil && ordinal >= 0 && strconv.Itoa(ordinal) == digits
}

// Snapshot is a data owner as a refresh has seen it, with all that a plan needs to predict its rules.
type Snapshot struct {
	DataOwner
	// Merged and Overridden are the fields that lose their value if the manifest does not set them:
	// with the update policy ssa-merge, and with ssa-override.
	Merged     []Field `json:"merged,omitempty"`
	Overridden []Field `json:"overridden,omitempty"`
	// Disposable means that its annotations let an apply recreate or purge the object.
	Disposable bool `json:"disposable,omitempty"`
	// Former are the values that come back when a stopped object starts, or a patch is taken back. An
	// empty value stands for the default.
	Former Rules `json:"former,omitempty"`
}
