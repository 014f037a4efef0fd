package object

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// WithStoredMergeKeys returns a copy of an object whose merge keys are as the API server stores them, or obj itself if
// they are already. A template leaves such a key empty if it prints a value that is not set.
//
// Use it before an object is merged with the live one. Another spelling would be another key, so the item would get a
// twin with each write. In a pod template, that restarts the pods.
func WithStoredMergeKeys(obj *unstructured.Unstructured) *unstructured.Unstructured {
	protocols := EmptyProtocols(obj)
	names := nullPullSecrets(obj)
	if len(protocols)+len(names) == 0 {
		return obj
	}

	// A missing protocol counts as TCP.
	content, _ := jsonvalue.Without(obj.DeepCopy().Object, protocols).(map[string]any)
	for _, pointer := range names {
		jsonvalue.SetValueAt(content, pointer, "")
	}
	return &unstructured.Unstructured{Object: content}
}

// nullPullSecrets returns the JSON pointers to the null names in the imagePullSecrets of a built-in workload.
func nullPullSecrets(obj *unstructured.Unstructured) (pointers []string) {
	template, isWorkload := PodTemplateAt(obj.GroupVersionKind().GroupKind())
	if !isWorkload {
		return nil
	}

	for _, pointer := range jsonvalue.Expand(obj.Object, template+"/spec/imagePullSecrets/*/name") {
		if name, isSet := jsonvalue.ValueAt(obj.Object, pointer); isSet && name == nil {
			pointers = append(pointers, pointer)
		}
	}
	return pointers
}
