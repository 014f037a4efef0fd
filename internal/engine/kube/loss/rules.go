package loss

import (
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Field is the JSON pointer to a field that decides whether Kubernetes deletes data.
type Field string

// The fields of StatefulSets, and the one of volumes.
const (
	Replicas      Field = "/spec/replicas"
	FirstOrdinal  Field = "/spec/ordinals/start"
	WhenScaled    Field = "/spec/persistentVolumeClaimRetentionPolicy/whenScaled"
	WhenDeleted   Field = "/spec/persistentVolumeClaimRetentionPolicy/whenDeleted"
	ReclaimPolicy Field = "/spec/persistentVolumeReclaimPolicy"
)

// The values of retention and reclaim policies. Retain is the default of all of them.
const (
	Retain = "Retain"
	Delete = "Delete"
)

// HasRules reports whether a write to an object of a kind can destroy data.
func HasRules(kind schema.GroupKind) bool {
	return kind == object.StatefulSetKind || kind == object.VolumeKind
}

// Rules are the values that an object has in the fields above: its replicas, and its policies for data.
type Rules map[Field]string

// RulesOf returns the rules of an object. They are never nil.
func RulesOf(content map[string]any) Rules {
	rules := Rules{}
	for _, field := range []Field{Replicas, FirstOrdinal, WhenScaled, WhenDeleted, ReclaimPolicy} {
		if value, _ := jsonvalue.ValueAt(content, string(field)); value != nil {
			rules[field] = object.LeafText(value)
		}
	}
	return rules
}

// DeletesPVCs reports whether Kubernetes deletes the PVCs of a StatefulSet together with it.
func (r Rules) DeletesPVCs() bool { return r[WhenDeleted] == Delete }

// DeletesSurplusPVCs reports whether Kubernetes deletes the PVCs of the replicas that a StatefulSet loses.
func (r Rules) DeletesSurplusPVCs() bool { return r[WhenScaled] == Delete }

// Reclaims reports whether Kubernetes deletes or empties a volume that has lost its PVC.
func (r Rules) Reclaims() bool { return r[ReclaimPolicy] == Delete || r[ReclaimPolicy] == "Recycle" }

// ordinals returns the first ordinal of the replicas, and the one after the last.
func (r Rules) ordinals() (first, end int) {
	first, _ = strconv.Atoi(r[FirstOrdinal]) // Without the field, ordinals begin with 0.
	replicas, err := strconv.Atoi(r[Replicas])
	if err != nil {
		replicas = 1 // This is the default of Kubernetes.
	}
	return first, first + replicas
}

// hasReplica reports whether a StatefulSet asks for a replica with an ordinal.
func (r Rules) hasReplica(ordinal int) bool {
	first, end := r.ordinals()
	return first <= ordinal && ordinal < end
}

// SetRetain gives a StatefulSet or a PersistentVolume the policy Retain, so that writing it destroys no data. For a
// StatefulSet, that is whenScaled, because whenDeleted has no effect on a write.
func SetRetain(kind schema.GroupKind, content map[string]any) {
	field := WhenScaled
	if kind == object.VolumeKind {
		field = ReclaimPolicy
	}
	field.Set(content, Retain)
}

// Set gives a policy of an object a value.
func (f Field) Set(content map[string]any, policy string) {
	// This fails only for an object that the API server refuses anyway.
	_ = unstructured.SetNestedField(content, policy, strings.Split(string(f), "/")[1:]...)
}
