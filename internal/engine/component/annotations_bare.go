package component

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// BareAnnotations returns the annotations that would have a meaning with the prefix of this provider, but
// lack it. Other tools may use the same names. So one counts only if its value is valid, and if the
// object does not also have it with a prefix.
func BareAnnotations(annotations map[string]string, prefix string) []string {
	var bare []string
	for _, name := range slices.Sorted(maps.Keys(annotations)) {
		if !slices.Contains(settableAnnotations, name) {
			continue
		}
		prefixedKey, _ := object.Annotation(annotations, prefix, name)
		if prefixedKey == "" && isValid(prefix, name, annotations[name]) {
			bare = append(bare, name)
		}
	}
	return bare
}

// isValid reports whether a value would be accepted for the annotation with a name, if that had the prefix.
func isValid(prefix, name, value string) bool {
	if name == disableSubstitution {
		// This one turns off post-build variables. It is no policy, so PoliciesOf would accept any value.
		return value == "true"
	}

	obj := &unstructured.Unstructured{}
	obj.SetAnnotations(map[string]string{prefix + "/" + name: value})
	_, problems := PoliciesOf(obj, prefix, Defaults{})
	return value != "" && len(problems) == 0
}
