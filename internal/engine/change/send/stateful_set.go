package send

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

const pvcTemplates = "/spec/volumeClaimTemplates"

// KeepsPods reports whether the object is a StatefulSet whose pods stay when it is recreated.
//
// The PVC templates of a StatefulSet are immutable, but its pods can outlive it. An update first
// changes all other fields. Then it deletes the StatefulSet without its pods, and creates a successor
// that adopts them.
func KeepsPods(change *decide.Change) bool {
	if change.ID.GroupKind() != object.StatefulSetKind || change.Policies.Update == component.UpdateRecreate {
		return false
	}
	// The selector, the service name and the names of the PVC templates have to stay the same.
	return diff.PodIdentityOf(change.Object.Object).Equal(diff.PodIdentityOf(change.Live.Object))
}

// templatesOf returns the PVC templates of a StatefulSet by name.
func templatesOf(set *unstructured.Unstructured) map[string]map[string]any {
	templates := map[string]map[string]any{}
	for _, pointer := range jsonvalue.Expand(set.Object, pvcTemplates+"/*") {
		value, _ := jsonvalue.ValueAt(set.Object, pointer)
		if template, ok := value.(map[string]any); ok {
			name, _, _ := unstructured.NestedString(template, "metadata", "name")
			templates[name] = template
		}
	}
	return templates
}

func sizeOf(pvc map[string]any) any {
	size, _ := jsonvalue.ValueAt(pvc, object.PVCSize)
	return size
}

// asUpdate returns an update with a copy of the manifest. It leaves the digest of the live object as it
// is, because it is only the first step of a change.
func asUpdate(s *session.Access, change *decide.Change) *decide.Change {
	update := *change
	want := *change.Want
	want.Object = want.Object.DeepCopy()
	want.Digest = s.OwnerLabels().DigestOf(change.Live)
	update.Want = &want
	update.UpdateKeepingPods()
	return &update
}

// MutablePart returns the update of a StatefulSet that leaves its [diff.InheritableFields] as they are. It holds
// back the replicas that the manifest adds. Their PVCs would come from the former templates, and with
// whenDeleted: Delete, Kubernetes would delete those that it creates during the deletion.
func MutablePart(s *session.Access, change *decide.Change) *decide.Change {
	update := asUpdate(s, change)
	update.Object = Predecessor(update.Object, change.Live)

	// During a scale-down, there are more pods than replicas. If the manifest wants these pods again, do not hold
	// them back, because whenScaled: Delete would delete their PVCs.
	pods, _, _ := unstructured.NestedInt64(change.Live.Object, "status", "replicas")
	live := max(replicasOf(change.Live.Object), pods)
	if wantedReplicas(change) > live {
		jsonvalue.PutValueAt(update.Object.Object, object.Replicas, live)
	}
	return update
}

// wantedReplicas returns the replicas that a change sets; 0 if it leaves them to others.
func wantedReplicas(change *decide.Change) int64 {
	return replicasOf(change.WithoutIgnored(change.Object.Object))
}

func replicasOf(set map[string]any) int64 {
	replicas, _, _ := unstructured.NestedInt64(set, "spec", "replicas")
	return replicas
}

// WithoutGrowth returns the update of a StatefulSet in which the PVC templates that grow keep their live sizes.
// It is nil if no template grows.
func WithoutGrowth(s *session.Access, change *decide.Change) *decide.Change {
	update := asUpdate(s, change)
	live := templatesOf(change.Live)
	grows := false
	for name, template := range templatesOf(update.Object) {
		if was := sizeOf(live[name]); object.CompareSizes(sizeOf(template), was) > 0 {
			jsonvalue.SetValueAt(template, object.PVCSize, was)
			grows = true
		}
	}
	if !grows {
		return nil
	}
	return update
}

// Predecessor returns what a live StatefulSet gets of a wanted one before it is replaced. That excludes a new
// whenDeleted: Delete. Its controller would still be adding owner references to the PVCs when the deletion
// has removed them, and Kubernetes would delete those PVCs.
func Predecessor(wanted, live *unstructured.Unstructured) *unstructured.Unstructured {
	obj := withInheritable(wanted, live)
	if loss.RulesOf(obj.Object).DeletesPVCs() && !loss.RulesOf(live.Object).DeletesPVCs() {
		loss.WhenDeleted.Set(obj.Object, loss.Retain)
	}
	return obj
}

// withInheritable returns a copy of a StatefulSet with the [diff.InheritableFields] of another one. These are
// immutable, but a successor with other values can still adopt the pods.
func withInheritable(set, from *unstructured.Unstructured) *unstructured.Unstructured {
	to := set.DeepCopy()
	for _, pointer := range diff.InheritableFields {
		if value, has := jsonvalue.ValueAt(from.Object, pointer); has {
			jsonvalue.PutValueAt(to.Object, pointer, runtime.DeepCopyJSONValue(value))
		} else {
			to.Object, _ = jsonvalue.Without(to.Object, []string{pointer}).(map[string]any)
		}
	}
	return to
}
