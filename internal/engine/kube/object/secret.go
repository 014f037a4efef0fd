package object

import (
	"encoding/base64"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// DataOf returns the decoded data of a Secret or ConfigMap.
func DataOf(obj *unstructured.Unstructured) map[string][]byte {
	all := map[string][]byte{}
	encoded := obj.GetKind() == SecretKind.Kind
	for _, field := range []string{"data", "binaryData"} {
		entries, _, _ := unstructured.NestedMap(obj.Object, field)
		for key, value := range entries {
			text, _ := value.(string)
			all[key] = []byte(text)
			if encoded || field == "binaryData" {
				// The API server has already validated the base64.
				all[key], _ = base64.StdEncoding.DecodeString(text)
			}
		}
	}
	return all
}

// SecretData returns the decoded values of a Secret. It returns nothing for other objects.
func SecretData(obj *unstructured.Unstructured) []string {
	if obj.GroupVersionKind().GroupKind() != SecretKind {
		return nil
	}
	var texts []string
	for _, content := range DataOf(obj) {
		texts = append(texts, string(content))
	}
	return texts
}

// SecretsIn returns what looks like a secret in a Secret; see [redact.GuessInSecretData]. It returns nothing for
// other objects.
func SecretsIn(obj *unstructured.Unstructured, names []string) []string {
	if obj.GroupVersionKind().GroupKind() != SecretKind {
		return nil
	}
	return redact.GuessInSecretData(DataOf(obj), names)
}

// SecretPointers returns the pointers to the data of a Secret, which is never shown. It returns
// nothing for other objects.
func SecretPointers(obj *unstructured.Unstructured) []string {
	if obj.GroupVersionKind().GroupKind() != SecretKind {
		return nil
	}

	data, _ := obj.Object["data"].(map[string]any)
	var pointers []string
	for key, value := range data {
		// In a patch, null removes the key, so it is no value to hide.
		if value != nil || !isPatch(obj) {
			pointers = append(pointers, "/data/"+jsonvalue.Escape(key))
		}
	}
	slices.Sort(pointers)
	return pointers
}

// isPatch reports whether an object has the update policy "patch", in an annotation with any prefix.
func isPatch(obj *unstructured.Unstructured) bool {
	for key, value := range obj.GetAnnotations() {
		if strings.HasSuffix(key, "/update-policy") && strings.EqualFold(value, "patch") {
			return true
		}
	}
	return false
}
