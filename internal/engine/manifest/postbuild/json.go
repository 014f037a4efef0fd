package postbuild

import (
	"cmp"
	"errors"
	"fmt"
	"maps"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// jsonSteps parses the operations of a JSON patch. They are applied to JSON text instead of by
// kustomize, which rounds whole numbers of more than 53 bits. field names the patch in messages, as in
// "patches[0]", and documents is the number of its YAML documents.
func jsonSteps(field string, target *selector, operations []any, documents int) ([]step, error) {
	switch {
	case documents > 1:
		return nil, errors.New("a JSON patch must be a single document with a list of operations")
	case target == nil:
		return nil, errors.New("a JSON patch requires a target, because its operations do not name an object")
	case len(operations) == 0:
		return nil, errors.New("the patch has no operations")
	}
	for i, operation := range operations {
		if err := checkOperation(operation); err != nil {
			return nil, fmt.Errorf("operation %d: %w", i+1, err)
		}
	}

	text, err := object.EncodeCanonical(operations)
	if err != nil {
		return nil, err
	}
	patch, err := jsonpatch.DecodePatch([]byte(text))
	if err != nil {
		return nil, errors.New("the operations cannot be read")
	}

	return []step{{
		field:    field,
		selector: target,
		change: func(content map[string]any) (map[string]any, error) {
			out, err := applyOperations(patch, content)
			if err != nil && jsonvalue.MapIn(content, "metadata")["annotations"] == nil {
				// As in kustomize, a patch can add the first annotation without replacing the whole map.
				content = withEmptyAnnotations(content)
				out, err = applyOperations(patch, content)
			}
			if err != nil {
				return nil, cmp.Or(explainMissingField(patch, content), err)
			}
			return out, nil
		},
	}}, nil
}

// explainMissingField explains a patch that fails because it removes a missing field; nil for other failures.
// That happens when a new version of a chart corrects the field that the user had to remove.
func explainMissingField(patch jsonpatch.Patch, content map[string]any) error {
	// Apply the operations one by one, to find the first that fails.
	for i, operation := range patch {
		after, err := applyOperations(jsonpatch.Patch{operation}, content)
		if err == nil {
			content = after
			continue
		}

		if operation.Kind() != "remove" {
			return nil
		}
		path, _ := operation.Path() // checkOperation has checked it.
		return fmt.Errorf("operation %d removes %s, which the object does not have. If the source no longer has this field, "+
			"delete this operation from post_build, or its whole patch if it is the only one. Otherwise, correct the path", i+1, path)
	}
	return nil
}

// withEmptyAnnotations returns a shallow copy of an object whose annotations are an empty map.
func withEmptyAnnotations(content map[string]any) map[string]any {
	copied := maps.Clone(content)
	metadata := map[string]any{}
	maps.Copy(metadata, jsonvalue.MapIn(content, "metadata"))
	copied["metadata"] = metadata
	metadata["annotations"] = map[string]any{}
	return copied
}

// requiredFields are the required fields of each kind of operation.
var requiredFields = map[string][]string{
	"add": {"path", "value"}, "replace": {"path", "value"}, "test": {"path", "value"},
	"remove": {"path"}, "move": {"from", "path"}, "copy": {"from", "path"},
}

// checkOperation returns an error unless an operation has the form that RFC 6902 demands.
func checkOperation(operation any) error {
	fields, ok := operation.(map[string]any)
	if !ok {
		return errors.New("the operation must be a map with op, path and value")
	}
	kind, _ := fields["op"].(string)
	needed, ok := requiredFields[kind]
	if !ok {
		return errors.New("op must be add, remove, replace, move, copy or test")
	}

	for _, name := range needed {
		value, ok := fields[name]
		if !ok {
			return fmt.Errorf("%s is missing", name)
		}
		// "value" can be anything. The other fields, "path" and "from", are JSON pointers.
		path, isText := value.(string)
		isPointer := isText && path != "" && path[0] == '/'
		if name != "value" && !isPointer {
			return fmt.Errorf("%s must be a string that begins with \"/\", such as /spec/replicas", name)
		}
	}
	return nil
}

// applyOperations returns a patched copy of an object. It turns a panic of the library into an error.
func applyOperations(patch jsonpatch.Patch, content map[string]any) (out map[string]any, err error) {
	defer func() {
		if recover() != nil {
			out = nil
			err = errors.New("the operations cannot be applied")
		}
	}()

	before, err := object.EncodeCanonical(content)
	if err != nil {
		return nil, err
	}
	after, err := patch.Apply([]byte(before))
	if err != nil {
		return nil, err
	}
	out, err = object.DecodeCanonical(string(after))
	if err != nil || out == nil {
		return nil, errors.New("the result is not an object")
	}
	return out, nil
}
