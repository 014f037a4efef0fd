package object

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ConfigChangeAnnotation is the pod annotation that gets a new value when a workload restarts for changed settings.
// It ignores annotation_prefix, because another name would restart the pods.
const ConfigChangeAnnotation = "terraform-provider-component/config-change"

// SecretHash is the name, without its prefix, of the pod annotation in which config_hash has a hash of Secrets.
const SecretHash = "secret-hash"

const podAnnotationsPointer = "/spec/template/metadata/annotations/"

// SecretHashPointer returns the JSON pointer to the annotation [SecretHash] of a workload.
func SecretHashPointer(annotationPrefix string) string {
	return podAnnotationsPointer + jsonvalue.Escape(annotationPrefix+"/"+SecretHash)
}

// IsSecretHashPointer reports whether a JSON pointer is the [SecretHashPointer] for any prefix.
func IsSecretHashPointer(pointer string) bool {
	return strings.HasPrefix(pointer, podAnnotationsPointer) && strings.HasSuffix(pointer, jsonvalue.Escape("/"+SecretHash))
}

// PodAnnotations returns the annotations of a workload's pod template; nil if there are none.
func PodAnnotations(workload any) map[string]any {
	annotations, _ := jsonvalue.At(workload, "spec", "template", "metadata", "annotations").(map[string]any)
	return annotations
}

// ConfigChangeOf returns the value of a workload's [ConfigChangeAnnotation]; empty if there is none.
func ConfigChangeOf(workload any) string {
	value, _ := PodAnnotations(workload)[ConfigChangeAnnotation].(string)
	return value
}

// WithPodAnnotation returns a copy of a workload whose pod template has an annotation.
func WithPodAnnotation(workload *unstructured.Unstructured, key, value string) *unstructured.Unstructured {
	annotated := workload.DeepCopy()
	parent := annotated.Object
	for _, field := range []string{"spec", "template", "metadata", "annotations"} {
		child, ok := parent[field].(map[string]any)
		if !ok {
			child = map[string]any{} // Charts often leave "annotations: null".
			parent[field] = child
		}
		parent = child
	}
	parent[key] = value
	return annotated
}

// HasRollouts reports whether an object is a Deployment, a StatefulSet or a DaemonSet.
func HasRollouts(id ID) bool {
	return id.Group == "apps" && (id.Kind == "Deployment" || id.Kind == "StatefulSet" || id.Kind == "DaemonSet")
}
