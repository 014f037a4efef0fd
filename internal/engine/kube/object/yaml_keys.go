package object

import (
	"fmt"
	"slices"

	"go.yaml.in/yaml/v3"
	kubeyaml "sigs.k8s.io/yaml"
)

// uniqueToJSON converts a YAML document to JSON and refuses duplicate keys with different values.
// The strict converter also refuses keys that override merged ones (<<), which is allowed; so an
// error of it only leads to a closer look.
func uniqueToJSON(text []byte) ([]byte, error) {
	if converted, err := kubeyaml.YAMLToJSONStrict(text); err == nil {
		return converted, nil
	}

	// If the text is no valid YAML, the last conversion reports that.
	var document yaml.Node
	if err := yaml.Unmarshal(text, &document); err == nil {
		if err := checkKeys(&document); err != nil {
			return nil, err
		}
	}
	return kubeyaml.YAMLToJSON(text)
}

// checkKeys returns an error if a key of a map occurs twice with different values. Several merge
// keys (<<) are allowed, because all of them count.
func checkKeys(node *yaml.Node) error {
	if node.Kind == yaml.MappingNode {
		first := map[string]*yaml.Node{}
		// The content of a map alternates between keys and values.
		for i := 0; i+1 < len(node.Content); i += 2 {
			key := node.Content[i]
			value := node.Content[i+1]
			before := first[key.Value]
			isRepeated := before != nil && key.Tag != "!!merge"
			if isRepeated && !isSame(before, value) {
				return fmt.Errorf("yaml: line %d: the key %q occurs twice, with different values: remove one of them", key.Line, key.Value)
			}
			first[key.Value] = value
		}
	}

	for _, inner := range node.Content {
		if err := checkKeys(inner); err != nil {
			return err
		}
	}
	return nil
}

// isSame reports whether two values are written in the same way.
func isSame(a, b *yaml.Node) bool {
	return a.Kind == b.Kind && a.Value == b.Value && a.Tag == b.Tag && slices.EqualFunc(a.Content, b.Content, isSame)
}
