package object

import (
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// serverFields are the fields of metadata that only the API server sets.
var serverFields = []string{"creationTimestamp", "managedFields", "uid", "resourceVersion", "generation", "selfLink"}

// LastAppliedAnnotation is where kubectl keeps the manifest that it applied last, including the
// values of Secrets in clear text.
const LastAppliedAnnotation = "kubectl.kubernetes.io/last-applied-configuration"

// RestartedAtAnnotation is what kubectl rollout restart puts into a pod template. Server-side applies leave it alone.
const RestartedAtAnnotation = "kubectl.kubernetes.io/restartedAt"

// Normalise brings a manifest into the form in which it is compared and applied:
//   - It drops the fields that belong to the server, and [LastAppliedAnnotation], which is a copy of
//     another manifest.
//   - It merges the stringData of a Secret into data, and encodes data as the API server prints it.
//   - It leaves the rules of an aggregated ClusterRole to its controller.
//   - It replaces null in labels and annotations with an empty string, which is what the API server
//     stores.
func Normalise(obj *unstructured.Unstructured) error {
	DropServerFields(obj)
	if metadata, ok := obj.Object["metadata"].(map[string]any); ok {
		emptyForNull(metadata["labels"])
		emptyForNull(metadata["annotations"])
		dropLastApplied(metadata)
	}
	DropNullTimestamps(obj.Object)

	switch obj.GroupVersionKind().GroupKind().String() {
	case "Secret":
		return normaliseSecret(obj)
	case "ConfigMap":
		// Refuse a number among the data here. The API server answers it with 500, as if the request should be
		// repeated.
		_, err := stringMap(obj.Object["data"], "data")
		return err
	case "ClusterRole.rbac.authorization.k8s.io":
		// A controller fills in the rules. Those of the manifest would briefly replace them, and
		// everybody with this role would lose permissions.
		if obj.Object["aggregationRule"] != nil {
			delete(obj.Object, "rules")
		}
	}
	return nil
}

// NormalisePatch is [Normalise] for a part of an object, in which null removes a field.
func NormalisePatch(obj *unstructured.Unstructured) error {
	if labels, has := jsonvalue.ValueAt(obj.Object, "/metadata/labels"); has && labels == nil {
		return errors.New("a patch cannot remove all labels. Set each label to null, or leave out metadata.labels")
	}

	annotations := obj.GetAnnotations()
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if annotations[key] == "null" {
			return fmt.Errorf(`the patch sets the annotation %s to the string "null", which kustomize writes instead of null. To remove an annotation, use a source without kustomize`, key)
		}
	}

	// Normalise turns the nulls in these maps into empty strings. So note them now, and put them back afterwards.
	patterns := []string{"/metadata/labels/*", "/metadata/annotations/*", "/stringData/*"}
	nulls := slices.DeleteFunc(jsonvalue.ExpandAll(obj.Object, patterns), func(pointer string) bool {
		value, _ := jsonvalue.ValueAt(obj.Object, pointer)
		return value != nil
	})
	err := Normalise(obj)
	for _, pointer := range nulls {
		if key, ok := strings.CutPrefix(pointer, "/stringData/"); ok {
			pointer = "/data/" + key // Normalise has moved the key.
		}
		jsonvalue.SetValueAt(obj.Object, pointer, nil)
	}
	return err
}

// DropServerFields removes the status of an object, and the metadata that only the API server sets.
func DropServerFields(obj *unstructured.Unstructured) {
	delete(obj.Object, "status")
	for _, field := range serverFields {
		unstructured.RemoveNestedField(obj.Object, "metadata", field)
	}
}

// dropLastApplied removes the annotation of kubectl, and the map of annotations if it has no other.
func dropLastApplied(metadata map[string]any) {
	annotations, _ := metadata["annotations"].(map[string]any)
	if _, has := annotations[LastAppliedAnnotation]; !has {
		return
	}
	delete(annotations, LastAppliedAnnotation)
	if len(annotations) == 0 {
		delete(metadata, "annotations")
	}
}

// emptyForNull replaces nulls in a map of strings with empty strings. With a null in it, the
// accessors of unstructured objects would return no label or annotation at all.
func emptyForNull(value any) {
	entries, _ := value.(map[string]any)
	for key, entry := range entries {
		if entry == nil {
			entries[key] = ""
		}
	}
}

// DropNullTimestamps removes the `creationTimestamp: null` that code generators leave in pod and
// PVC templates. Server-side apply would make this provider the owner of that field.
func DropNullTimestamps(value any) {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			if metadata, ok := item.(map[string]any); ok && key == "metadata" {
				if stamp, set := metadata["creationTimestamp"]; set && stamp == nil {
					delete(metadata, "creationTimestamp")
				}
			}
			DropNullTimestamps(item)
		}
	case []any:
		for _, item := range v {
			DropNullTimestamps(item)
		}
	}
}

// normaliseSecret gives a Secret only the field data, in the base64 that the API server returns.
func normaliseSecret(obj *unstructured.Unstructured) error {
	data, err := stringMap(obj.Object["data"], "data")
	if err != nil {
		return err
	}

	for key, value := range data {
		text, ok := value.(string)
		if !ok {
			continue // A null stays as it is.
		}
		// Manifests often wrap long base64 over several lines.
		compact := strings.NewReplacer("\n", "", "\r", "", " ", "").Replace(text)
		raw, err := base64.StdEncoding.DecodeString(compact)
		if err != nil {
			return fmt.Errorf("data: the value of %q is not base64", key)
		}
		data[key] = base64.StdEncoding.EncodeToString(raw)
	}

	// As in the API server, stringData wins over data.
	plain, err := stringMap(obj.Object["stringData"], "stringData")
	if err != nil {
		return err
	}
	delete(obj.Object, "stringData")
	for key, value := range plain {
		if data == nil {
			data = map[string]any{}
		}
		text, _ := value.(string)
		data[key] = base64.StdEncoding.EncodeToString([]byte(text))
	}
	if data != nil {
		obj.Object["data"] = data
	}
	return nil
}

// stringMap returns a value as a map of strings and nulls. Its error never contains a value,
// because it may belong to a Secret.
func stringMap(value any, field string) (map[string]any, error) {
	if value == nil {
		return nil, nil
	}
	entries, ok := value.(map[string]any)
	if !ok {
		return nil, errors.New(field + " must be a map of strings")
	}
	for key, entry := range entries {
		if _, ok := entry.(string); !ok && entry != nil {
			return nil, notAStringError(field, key, entry)
		}
	}
	return entries, nil
}
