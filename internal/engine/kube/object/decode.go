package object

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Decode reads the YAML documents of a file into manifests, in order. It reads YAML as the API
// server does, but keeps whole numbers exact. Like kubectl, it skips empty documents and replaces a
// List with its items.
//
// A key that occurs twice with different values is an error, because one of them would silently be
// lost. Decode always reads all documents. Their errors are joined, and each is an [*Error].
func Decode(origin Origin, text []byte) ([]Manifest, error) {
	return decodeDocuments(origin, text, FromMap)
}

// DecodeForKustomize is [Decode] for a file that kustomize is going to read. Kustomize turns numbers and booleans in
// annotations into strings, so these are no errors. It may spell them differently.
func DecodeForKustomize(origin Origin, text []byte) ([]Manifest, error) {
	return decodeDocuments(origin, text, func(where Origin, content map[string]any) ([]Manifest, error) {
		quoteAnnotations(content)
		return FromMap(where, content)
	})
}

// quoteAnnotations turns the numbers and booleans in the annotations of an object, or of the items of a List, into
// strings. Maps and lists stay errors, because kustomize would silently empty them.
func quoteAnnotations(content map[string]any) {
	annotations := jsonvalue.MapIn(jsonvalue.MapIn(content, "metadata"), "annotations")
	for key, value := range annotations {
		switch value.(type) {
		case nil, map[string]any, []any:
		default:
			annotations[key] = LeafText(value)
		}
	}
	jsonvalue.EachMap(content["items"], quoteAnnotations)
}

// documentReader returns the manifests of a decoded document, as [FromMap] does.
type documentReader func(where Origin, content map[string]any) ([]Manifest, error)

// decodeDocuments is [Decode] with a given last step for each document.
func decodeDocuments(origin Origin, text []byte, read documentReader) ([]Manifest, error) {
	var manifests []Manifest
	var problems []error
	for _, doc := range Documents(text) {
		where := Origin{File: origin.File, Document: doc.number, Line: doc.Line}
		found, err := decodeDocument(where, doc.Text, read)
		if err != nil {
			problems = append(problems, err)
			continue
		}
		manifests = append(manifests, found...)
	}
	return manifests, errors.Join(problems...)
}

// decodeDocument returns the manifests of one YAML document. An empty one, such as null or {}, has none.
func decodeDocument(where Origin, text []byte, read documentReader) ([]Manifest, error) {
	value, err := decodeWith(uniqueToJSON, text)
	if err != nil {
		return nil, &Error{Origin: where, Err: absoluteLine(err, where.Line)}
	}
	if value == nil {
		return nil, nil
	}

	content, ok := value.(map[string]any)
	if !ok {
		return nil, &Error{Origin: where, Err: errors.New("the document is not a Kubernetes object (not a map)")}
	}
	if len(content) == 0 {
		return nil, nil
	}
	return read(where, content)
}

// FromMap returns the manifests of one decoded document: a single one, or the items of a List. Each
// error is an [*Error].
func FromMap(where Origin, content map[string]any) ([]Manifest, error) {
	obj := &unstructured.Unstructured{Object: content}
	items, isList := content["items"].([]any)
	if nothing, ok := content["items"]; ok && nothing == nil {
		// A template that lists nothing renders items as null.
		isList = true
	}
	// A List needs both signs: a custom resource can have a field "items", or a kind such as AllowList.
	if isList && strings.HasSuffix(obj.GetKind(), "List") {
		return listItems(where, items)
	}

	if err := checkIdentity(obj); err != nil {
		return nil, &Error{ID: IDOf(obj), Origin: where, Err: err}
	}
	return []Manifest{{Object: obj, Origin: where}}, nil
}

// listItems returns the manifests in the items of a List, and the joined errors of the invalid items.
func listItems(where Origin, items []any) ([]Manifest, error) {
	var manifests []Manifest
	var problems []error
	for i, item := range items {
		content, ok := item.(map[string]any)
		if !ok {
			err := fmt.Errorf("item %d of the list is not a Kubernetes object", i+1)
			problems = append(problems, &Error{Origin: where, Err: err})
			continue
		}
		found, err := FromMap(where, content)
		if err != nil {
			problems = append(problems, err)
			continue
		}
		manifests = append(manifests, found...)
	}
	return manifests, errors.Join(problems...)
}

// checkIdentity returns an error if an object lacks what server-side apply needs: apiVersion, kind
// and a name.
func checkIdentity(obj *unstructured.Unstructured) error {
	for _, key := range []string{"apiVersion", "kind"} {
		switch value := obj.Object[key].(type) {
		case string:
			if value == "" {
				return fmt.Errorf("%s is empty", key)
			}
		case nil:
			return fmt.Errorf("%s is missing%s", key, misspelt(obj.Object, key))
		default:
			return fmt.Errorf("%s must be a string: quote it", key)
		}
	}

	metadata, ok := obj.Object["metadata"].(map[string]any)
	if !ok {
		return errors.New("metadata is missing")
	}
	if name, ok := metadata["name"].(string); ok && name != "" {
		return checkMetadata(metadata)
	}

	// The object has no usable name. Say why.
	if _, ok := metadata["generateName"]; ok {
		return errors.New("metadata.generateName is not supported: server-side apply requires metadata.name")
	}
	if metadata["name"] != nil && metadata["name"] != "" {
		// YAML has read a name such as 123 as a number.
		return errors.New("metadata.name must be a string: quote it")
	}
	return errors.New("metadata.name is missing")
}

// checkMetadata returns an error if labels or annotations are not maps of strings, or the namespace is no string.
// The accessors of unstructured objects would silently drop them. Null is allowed, because templates often render it.
func checkMetadata(metadata map[string]any) error {
	for _, key := range []string{"labels", "annotations"} {
		if metadata[key] == nil {
			continue
		}
		entries, ok := metadata[key].(map[string]any)
		if !ok {
			return fmt.Errorf("metadata.%s must be a map of strings", key)
		}
		for name, value := range entries {
			if _, ok := value.(string); !ok && value != nil {
				return notAStringError("metadata."+key, name, value)
			}
		}
	}

	if ns := metadata["namespace"]; ns != nil {
		if _, ok := ns.(string); !ok {
			return errors.New("metadata.namespace must be a string: quote it")
		}
	}
	return nil
}

// misspelt returns a hint if the document has a key that looks like the missing one, such as "Kind" or "piVersion".
// Keys of one or two letters would match by chance. The wanted key itself is no hint: it is there if its value is null.
func misspelt(content map[string]any, want string) string {
	for _, key := range slices.Sorted(maps.Keys(content)) {
		resembles := strings.Contains(strings.ToLower(want), strings.ToLower(key)) || strings.EqualFold(key, want)
		if key != want && len(key) > 2 && resembles {
			return fmt.Sprintf(" (found %q instead)", key)
		}
	}
	return ""
}
