package observe

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// IsScaledByController reports whether a controller has set the replicas of a workload through the subresource scale,
// as autoscalers do. That an unknown field manager is a controller is a guess.
func IsScaledByController(s *session.Access, live *unstructured.Unstructured) bool {
	return s.Managers().Read(live).Where(fieldmanager.Owner.IsAutoscaler).Has(fields.PathOf(object.Replicas))
}

// IsScaledUp reports whether a controller has raised the replicas of a workload, and the manifest still has those that
// were last applied. The live replicas are then no drift, and an update keeps them. item is nil for a new object.
//
// Fewer replicas than those of the manifest never count, so that a wrong guess cannot cause an outage.
func IsScaledUp(s *session.Access, item *record.Item, manifest map[string]any, live *unstructured.Unstructured) bool {
	wanted, _ := object.ReplicasOf(manifest)
	running, _ := object.ReplicasOf(live.Object)
	if wanted == 0 || running <= wanted || item == nil || item.IsPatch {
		return false
	}

	// An item without a phase stands in for a lost record. The update lacks it, and so sets the replicas.
	recordIsLost := item.Phase == ""
	// An apply clears the digest while it deletes the component's own autoscaler, until it has reset the replicas.
	awaitsReset := item.Digest == "" && !item.LastApplied.IsZero()
	if recordIsLost || awaitsReset {
		return false
	}

	content, _ := object.DecodeCanonical(item.Planned) // An object that was never applied has no text.
	applied, _ := object.ReplicasOf(content)
	return applied == wanted && IsScaledByController(s, live)
}
