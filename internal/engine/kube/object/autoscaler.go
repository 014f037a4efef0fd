package object

import (
	"cmp"
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Replicas is the JSON pointer to the number of pods of a workload.
const Replicas = "/spec/replicas"

// HPAKind is the kind of Kubernetes' own autoscaler.
var HPAKind = schema.GroupKind{Group: "autoscaling", Kind: "HorizontalPodAutoscaler"}

// ScaledObjectKind is the kind of KEDA's autoscaler.
var ScaledObjectKind = schema.GroupKind{Group: "keda.sh", Kind: "ScaledObject"}

// autoscalers are the kinds that scale a workload, with the type of a target that names none.
var autoscalers = map[schema.GroupKind]struct{ apiVersion, kind string }{
	HPAKind:          {},
	ScaledObjectKind: {"apps/v1", "Deployment"},
}

// IsAutoscaler reports whether objects of a kind set the replicas of a workload.
func IsAutoscaler(kind schema.GroupKind) bool {
	_, is := autoscalers[kind]
	return is
}

// ScaleTarget returns the workload that an autoscaler with an id and a content scales.
func ScaleTarget(id ID, content map[string]any) ID {
	text := func(field string) string {
		value, _, _ := unstructured.NestedString(content, "spec", "scaleTargetRef", field)
		return value
	}

	// KEDA lets a target omit its apiVersion and kind.
	usual := autoscalers[id.GroupKind()]
	apiVersion := cmp.Or(text("apiVersion"), usual.apiVersion)
	kind := schema.FromAPIVersionAndKind(apiVersion, cmp.Or(text("kind"), usual.kind))
	return ID{Group: kind.Group, Kind: kind.Kind, Namespace: id.Namespace, Name: text("name")}
}

// ReplicasOf returns the replicas of a workload, also if a variable has given them as a text.
func ReplicasOf(content map[string]any) (replicas int64, set bool) {
	value, _ := jsonvalue.ValueAt(content, Replicas)
	replicas, err := strconv.ParseInt(LeafText(value), 10, 64)
	return replicas, err == nil
}

// HasNoReplicas reports whether a workload says replicas: 0.
func HasNoReplicas(content map[string]any) bool {
	replicas, _ := jsonvalue.ValueAt(content, Replicas)
	return replicas != nil && LeafText(replicas) == "0"
}
