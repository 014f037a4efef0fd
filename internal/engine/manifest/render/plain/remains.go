package plain

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// remainsInJSON returns the objects of a text up to its first syntax error. A text that only ends early has no such
// error, and its last object counts as far as it goes.
func remainsInJSON(text []byte) (found []spec.Remains, hasSyntaxError bool) {
	decoder := jsonvalue.Decoder(text)
	for {
		rest := bytes.TrimSpace(text[decoder.InputOffset():])
		var value any
		err := decoder.Decode(&value)
		switch {
		case err == nil:
			found = append(found, remainsOfComplete(value)...)
		case errors.Is(err, io.ErrUnexpectedEOF) && rest[0] == '{':
			return append(found, remainsOf(leadingFields(rest))...), false
		default:
			return found, !errors.Is(err, io.EOF)
		}
	}
}

// leadingFields returns the fields of a JSON object that is cut off. A value that is not complete is nil.
func leadingFields(text []byte) map[string]any {
	content := map[string]any{}
	decoder := json.NewDecoder(bytes.NewReader(text))
	_, err := decoder.Token() // This is the brace.
	for err == nil {
		token, _ := decoder.Token()
		key, isKey := token.(string)
		if !isKey {
			break
		}

		var value any
		err = decoder.Decode(&value)
		content[key] = value
	}
	return content
}

var word = regexp.MustCompile(`\w+`)

// remainsInYAML returns the objects of a text that may be invalid. It parses each field of the top level by itself,
// so that a mistake costs only that field.
func remainsInYAML(text string) (found []spec.Remains) {
	for _, fields := range topLevelFields(text) {
		content := map[string]any{}
		for _, field := range fields {
			// Nothing shows whether the items of a List are complete, so they count as lost.
			key := word.FindString(field)
			if key == "items" || yaml.Unmarshal([]byte(field), &content) != nil {
				content[key] = nil
			}
		}
		if len(fields) > 0 {
			found = append(found, remainsOf(content)...)
		}
	}
	return found
}

// topLevelFields splits a text into YAML documents, and those into the texts of their fields.
func topLevelFields(text string) [][]string {
	var documents [][]string
	var fields []string
	for line := range strings.Lines(text) {
		content := strings.TrimSpace(line)
		continuesField := line[0] == ' ' || line[0] == '\t' || strings.HasPrefix(line, "- ")
		switch {
		case strings.HasPrefix(line, "---"):
			documents = append(documents, fields)
			fields = nil
		case content == "" || content[0] == '#':
			// A comment is no field.
		case continuesField && len(fields) > 0:
			fields[len(fields)-1] += line
		default:
			fields = append(fields, line)
		}
	}
	return append(documents, fields)
}

// remainsOfComplete returns the objects in a value that has not lost its end. A map is only taken for one if it has two
// of the three signs of a manifest, because other JSON has fields such as kind, too.
func remainsOfComplete(value any) (found []spec.Remains) {
	if list, isList := value.([]any); isList {
		for _, item := range list {
			found = append(found, remainsOfComplete(item)...)
		}
		return found
	}

	content, _ := value.(map[string]any)
	hasVersion := content["apiVersion"] != nil
	hasKind := content["kind"] != nil
	hasBody := content["metadata"] != nil || content["items"] != nil
	if hasVersion && hasKind || hasBody && (hasVersion || hasKind) {
		return remainsOf(content)
	}
	return nil
}

// remainsOf returns what some fields show of an object, or of the items of a List.
func remainsOf(content map[string]any) []spec.Remains {
	kind, _ := content["kind"].(string)
	name, _ := jsonvalue.At(content, "metadata", "name").(string)
	if name == "" {
		if items, hasItems := content["items"].([]any); hasItems {
			return remainsOfComplete(items)
		}
		isCutList := kind != "" && strings.HasPrefix("List", kind)
		_, hadItems := content["items"]
		if strings.HasSuffix(kind, "List") || isCutList || hadItems && content["apiVersion"] != nil {
			return []spec.Remains{{}} // A List that has lost its items can have had any object.
		}
	}
	return []spec.Remains{{Kind: kind, Name: name, Keys: slices.Sorted(maps.Keys(content))}}
}
