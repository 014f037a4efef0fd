package inputs

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// readValues reads the layers of values_from. It reports all problems together.
func readValues(ctx context.Context, s *session.Access, c component.Component, in *Set) ([]layer, error) {
	var layers []layer
	var problems []error
	for i, ref := range c.ValuesFrom {
		data, err := ReadReference(ctx, s, component.ValuesFromInput, ref)
		if err != nil || data == nil {
			problems = append(problems, err)
			continue // The object cannot be read, or is optional and missing.
		}

		text, err := valuesText(ref, data)
		if err != nil {
			problems = append(problems, &fault.InputError{Field: component.ValuesFromInput, Err: err})
			continue
		}

		// in.reads serves to notice a change between refresh and apply. The text is noted even if it cannot be parsed.
		// A refresh does not know of a target_path, so it tries to parse a plain text, such as a password, as a map.
		in.reads[component.ValuesFromInput+" "+ref.String()] = string(text)
		l, err := layerOfEntry(i, ref, text)
		if err != nil {
			problems = append(problems, &fault.InputError{Field: component.ValuesFromInput, Err: err})
			continue
		}
		layers = append(layers, l)
	}
	return layers, errors.Join(problems...)
}

// layerOfEntry returns the layer for one block values_from, whose entry in the Secret or ConfigMap is text. With a
// target_path, the text is one string value. Otherwise, it is a YAML document. index is the block's number, for errors.
func layerOfEntry(index int, ref component.Reference, text []byte) (layer, error) {
	secret := ref.Kind == object.SecretKind.Kind
	if ref.TargetPath != "" {
		a := component.Assignment{
			Attribute: component.ValuesFromInput,
			Index:     index,
			Name:      ref.TargetPath,
			Value:     string(text),
		}
		return layer{assignment: &a, verbatim: true, secret: secret}, nil
	}
	values, err := decodeValues(ref, text)
	return layer{values: values, secret: secret}, err
}

// valuesKeys are the keys of the values if a reference does not specify a key (values-and-secrets.md).
var valuesKeys = []string{"values", "values.yaml", "values.yml"}

// valuesText returns the entry of a Secret or ConfigMap that contains values.
func valuesText(ref component.Reference, data map[string][]byte) ([]byte, error) {
	if ref.Key != "" {
		text, ok := data[ref.Key]
		if !ok {
			return nil, fmt.Errorf("%s: the key does not exist. Existing keys: %s. Set key to one of them. "+
				"If this run adds the key, first run terraform apply -target=ADDRESS", ref, KeysOf(data))
		}
		return text, nil
	}

	for _, key := range valuesKeys {
		if text, ok := data[key]; ok {
			return text, nil
		}
	}
	return nil, fmt.Errorf("%s: expected one of the keys %s. Existing keys: %s. Set key to the one that contains the values", ref,
		strings.Join(valuesKeys, ", "), KeysOf(data))
}

// decodeValues parses values. For a Secret, it omits the message of the parser, which would quote
// the content.
func decodeValues(ref component.Reference, text []byte) (map[string]any, error) {
	value, err := object.DecodeValue(text)
	if err != nil {
		// The text may be valid YAML, but was refused because its aliases expand to too much memory.
		if err := object.CheckAliases(text); err != nil {
			return nil, fmt.Errorf("%s cannot be read: %w", ref, err)
		}
		if ref.Kind == object.SecretKind.Kind {
			return nil, fmt.Errorf("%s is not valid YAML. The message of the parser is not shown, because it may contain secrets", ref)
		}
		return nil, fmt.Errorf("%s is not valid YAML: %w", ref, err)
	}

	// An empty text is nil, and counts as no values.
	values, ok := value.(map[string]any)
	if !ok && value != nil {
		return nil, fmt.Errorf("%s must contain a map of values. To use the entry as one value, set target_path", ref)
	}
	return values, nil
}

// KeysOf lists the keys of data for a message.
func KeysOf(data map[string][]byte) string {
	if len(data) == 0 {
		return "none"
	}
	return phrase.Listed(slices.Sorted(maps.Keys(data)))
}

// MergeValues merges layers of values as a component does. Later layers take precedence, see
// [jsonvalue.Merge].
func MergeValues(layers ...map[string]any) map[string]any {
	all := map[string]any{}
	for _, layer := range layers {
		all = jsonvalue.Merge(all, layer)
	}
	return all
}
