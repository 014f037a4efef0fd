package plain

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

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
	isJSON := strings.EqualFold(path.Ext(file), ".json")
	switch {
	case isJSON && syntaxErr != nil:
		return nil, invalidJSONError(src, file, text, syntaxErr)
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
func leadingJSON(text []byte) (values []json.RawMessage, end int64, _ error) {
	decoder := json.NewDecoder(bytes.NewReader(text))
	for {
		var value json.RawMessage
		err := decoder.Decode(&value)
		if errors.Is(err, io.EOF) {
			return values, end, nil
		}
		if err != nil {
			return values, end, err
		}
		values = append(values, value)
		end = decoder.InputOffset()
	}
}

// invalidJSONError names the line of a syntax error. The message of the parser would quote the text, which may contain
// a secret.
func invalidJSONError(src tree.Tree, file string, text []byte, syntaxErr error) error {
	// A text that ends too early has its mistake in the last line.
	before := text
	if syntax, ok := errors.AsType[*json.SyntaxError](syntaxErr); ok {
		before = text[:min(syntax.Offset, int64(len(text)))]
	}
	line := bytes.Count(bytes.TrimRight(before, "\r\n"), []byte("\n")) + 1

	message := fmt.Sprintf("the file is not valid JSON in line %d. Correct it", line)
	if bytes.IndexByte(text, 0) >= 0 {
		message = "the file is not valid JSON, but binary, encrypted, or in another encoding. Restore it, or save it as UTF-8"
	}
	if src.File == "" {
		message += ". If this file is not a manifest, " + howToLeaveOut(src)
	}
	return &object.Error{Origin: src.Origin(file), Err: errors.New(message)}
}

// isOtherJSON reports whether a value is not meant as a manifest, like package.json or a dashboard.
func isOtherJSON(text json.RawMessage) bool {
	var value any
	_ = jsonvalue.Decoder(text).Decode(&value) // The text has been parsed before.
	return !hasManifest(value)
}

// hasManifest reports whether a value is a manifest, or a list with one. Two of the three signs suffice, so that a
// misspelt one is an error.
func hasManifest(value any) bool {
	if list, isList := value.([]any); isList {
		return slices.ContainsFunc(list, hasManifest)
	}

	content, _ := value.(map[string]any)
	hasVersion := content["apiVersion"] != nil
	hasKind := content["kind"] != nil
	hasBody := content["metadata"] != nil || content["items"] != nil
	return (hasVersion && hasKind) || (hasBody && (hasVersion || hasKind))
}

var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// asDocuments writes values as YAML documents. The parser of YAML rejects some escapes of JSON, so the strings are
// quoted again. Everything else stays, so that it reports repeated keys and invalid characters as in any manifest.
func asDocuments(values []json.RawMessage) []byte {
	quote := func(literal []byte) []byte {
		var text string
		if !utf8.Valid(literal) || json.Unmarshal(literal, &text) != nil {
			return literal
		}
		return strconv.AppendQuoteToASCII(nil, text)
	}

	documents := make([][]byte, len(values))
	for i, value := range values {
		var compact bytes.Buffer
		_ = json.Compact(&compact, value) // The value has been parsed before.
		documents[i] = jsonString.ReplaceAllFunc(compact.Bytes(), quote)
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
