package wait

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// defaultProgressDeadline is the progressDeadlineSeconds of a Deployment that sets none.
const defaultProgressDeadline = 600

// withoutProgress is the status of a Deployment that has missed Kubernetes' default progress deadline.
var withoutProgress = status.Result{State: status.InProgress, Message: "the rollout has made no progress for 10 minutes"}

// hasDefaultProgressDeadline reports whether neither the manifest nor anybody else has chosen the progress deadline
// of a Deployment.
func hasDefaultProgressDeadline(manifest, live *unstructured.Unstructured) bool {
	written, _, _ := unstructured.NestedFieldNoCopy(manifest.Object, "spec", "progressDeadlineSeconds")
	seconds, _, _ := unstructured.NestedInt64(live.Object, "spec", "progressDeadlineSeconds")
	return written == nil && seconds == defaultProgressDeadline
}
