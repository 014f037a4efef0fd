package send

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// withLiveConfigChange keeps the annotation of a restart that only the live workload knows of, as after an adoption.
// Its removal would restart the pods.
func withLiveConfigChange(change *decide.Change, obj *unstructured.Unstructured) *unstructured.Unstructured {
	live := object.ConfigChangeOf(change.Live.Object)
	if live == "" || object.ConfigChangeOf(obj.Object) != "" || !object.HasRollouts(change.ID) {
		return obj
	}
	return object.WithPodAnnotation(obj, object.ConfigChangeAnnotation, live)
}
