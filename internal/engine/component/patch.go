package component

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// IsPatch reports whether a manifest has the update policy patch.
func IsPatch(obj *unstructured.Unstructured, prefix string) bool {
	r := annotationReader{annotations: obj.GetAnnotations(), prefix: prefix}
	return r.policy("update-policy", objectUpdatePolicies, "") == string(UpdatePatch)
}

// AvoidsServerSideApply reports whether the annotations of a manifest have it written by other requests, which accept
// repeated list items. A Helm hook is recreated unless it has an update policy of its own.
func AvoidsServerSideApply(obj *unstructured.Unstructured, prefix string) bool {
	r := annotationReader{annotations: obj.GetAnnotations(), prefix: prefix}
	policy := UpdatePolicy(r.policy("update-policy", objectUpdatePolicies, ""))
	isPlainHook := policy == "" && r.annotations["helm.sh/hook"] != ""
	return isPlainHook || policy == UpdatePatch || policy == UpdateReplace || policy == UpdateRecreate
}

// IsPatch reports whether the manifest is only a part of an object of somebody else.
func (w *Want) IsPatch() bool { return w.Policies.Update == UpdatePatch }

// PatchContent returns the fields that a manifest with the update policy patch sets in its object. That is a copy
// without the annotations for this provider, and without the ignored fields.
func PatchContent(manifest map[string]any, prefix string, ignored []string) map[string]any {
	content, _ := jsonvalue.Without(manifest, ignored).(map[string]any)
	metadata, _ := content["metadata"].(map[string]any)
	annotations, _ := metadata["annotations"].(map[string]any)
	maps.DeleteFunc(annotations, func(key string, _ any) bool {
		return object.IsOurKey(key, prefix) || key == DependsOnAnnotation
	})

	// An empty map sets no field, so it is no part of the patch.
	for _, field := range []string{"annotations", "labels"} {
		if entries, _ := metadata[field].(map[string]any); len(entries) == 0 {
			delete(metadata, field)
		}
	}
	return content
}

// patchManager begins the name of the field manager of a component's patches.
const patchManager = object.AnnotationPrefix + "/patch/"

// PatchManager returns the field manager of the patches of a component, which is given as
// "namespace/name". The name of a manager has at most 128 characters.
func PatchManager(component string) string {
	const limit = 128
	name := patchManager + component
	if len(name) > limit {
		// Replace the end with "~" and eight digits of a hash, so that long names with the same beginning still
		// differ.
		sum := fmt.Sprintf("~%x", sha256.Sum256([]byte(component)))[:9]
		name = name[:limit-len(sum)] + sum
	}
	return name
}

// PatchOwner returns the component whose patches a field manager writes. ok is false for other managers.
func PatchOwner(manager string) (component string, ok bool) {
	return strings.CutPrefix(manager, patchManager)
}
