package plain

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// readFile returns the objects of a file. A file that cannot be read as a whole is an error, because its objects would
// be pruned otherwise.
func readFile(src tree.Tree, file string) ([]object.Manifest, error) {
	text, err := fs.ReadFile(src.FS, file)
	if err != nil {
		return nil, err
	}

	text = object.UTF8(text)
	values, end, syntaxErr := leadingJSON(text)
	switch isJSON := strings.EqualFold(path.Ext(file), ".json"); {
	case isJSON && syntaxErr != nil:
		// The message of the parser would quote the text, which may contain a secret.
		return nil, &object.Error{Origin: src.Origin(file), Err: fmt.Errorf(
			"the file is not valid JSON in line %d. Correct it.%s", lineOf(text, syntaxErr), adviceIfStray(src))}
	case isJSON:
		text = asDocuments(slices.DeleteFunc(values, isOtherJSON))
	case len(values) > 1 && text[end-1] == '}':
		// jq writes the items of a list like this, and kubectl reads them all. The rest may be a comment or more YAML.
		text = slices.Concat(asDocuments(values), []byte("\n---\n"), text[end:])
	}

	found, err := src.Decode(file, text)
	if err == nil && hasUnreadText(text) {
		return nil, &object.Error{Origin: src.Origin(file), Err: errors.New(
			"text follows an object in braces. Correct that object, or put a line with --- behind it")}
	}
	return found, explainStrayFile(src, text, err)
}

// leadingJSON returns the JSON values with which a text begins, and where the last one ends. The error is about the rest.
func leadingJSON(text []byte) (values []any, end int64, _ error) {
	decoder := jsonvalue.Decoder(text)
	for {
		var value any
		if err := decoder.Decode(&value); errors.Is(err, io.EOF) {
			return values, end, nil
		} else if err != nil {
			return values, end, err
		}
		values = append(values, value)
		end = decoder.InputOffset()
	}
}

// lineOf returns the line of a syntax error. A text that ends too early has it in its last line.
func lineOf(text []byte, err error) int {
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		text = text[:min(syntax.Offset, int64(len(text)))]
	}
	return bytes.Count(bytes.TrimRight(text, "\n"), []byte("\n")) + 1
}

// isOtherJSON reports whether a value is not meant as a manifest, like package.json or a dashboard. Two of the three
// signs of a manifest suffice, so that a misspelt one is an error.
func isOtherJSON(value any) bool {
	if list, isList := value.([]any); isList {
		return !slices.ContainsFunc(list, func(item any) bool { return !isOtherJSON(item) })
	}

	content, _ := value.(map[string]any)
	hasVersion := content["apiVersion"] != nil
	hasKind := content["kind"] != nil
	hasBody := content["metadata"] != nil || content["items"] != nil
	return !(hasVersion && hasKind || hasBody && (hasVersion || hasKind))
}

// asDocuments writes values as YAML documents, because the parser of YAML rejects some valid JSON.
func asDocuments(values []any) []byte {
	documents := make([][]byte, len(values))
	for i, value := range values {
		documents[i], _ = json.Marshal(value) // The value has come from JSON.
	}
	return bytes.Join(documents, []byte("\n---\n"))
}

// hasUnreadText reports whether a document continues after an object in braces. The parser of YAML stops there,
// and only reports the rest if it is asked for another document.
func hasUnreadText(text []byte) bool {
	hasObjectInBraces := bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) || bytes.Contains(text, []byte("\n{"))
	if !hasObjectInBraces || json.Valid(text) {
		return false // Most files need no second parsing.
	}

	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for {
		if err := decoder.Decode(new(yaml.Node)); err != nil {
			return !errors.Is(err, io.EOF)
		}
	}
}

// NotesOnUnlisted returns notes about manifests such as a.json beside a kustomization file that was generated for an
// included folder of templates. That file only lists .yaml and .yml files.
func NotesOnUnlisted(src tree.Tree, kustomization string) (notes []string) {
	if src.Evaluated == nil || tree.Exists(src.Source, src.Evaluated.Source(kustomization)) {
		// Only templates get a generated kustomization file. One that exists in the source is the author's own.
		return nil
	}

	src.Path = path.Dir(kustomization)
	files, _ := src.ManifestFiles()
	for _, file := range slices.DeleteFunc(files, object.IsYAMLFile) {
		if found, err := readFile(src, file); len(found) > 0 || err != nil && object.IsManifestFile(file) {
			notes = append(notes,
				src.Origin(file).File+" is not deployed. To deploy it, list it in a kustomization file of the included folder.")
		}
	}
	return notes
}
