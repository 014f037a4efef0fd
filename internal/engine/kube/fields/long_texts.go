package fields

import (
	"encoding/base64"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// LongTexts are the texts that state JSON elides, by their elisions: the size and digest from [Elide].
// They have stand-ins for their passwords; see [redact.WithStandIns]. An empty text is withheld, because it is binary
// or too large, or because an earlier release has found a secret in it.
type LongTexts map[string]string

// Limits of [LongTexts], in bytes.
const (
	textLimit     = 1 << 20
	allTextsLimit = 2 << 20
)

// TextSources are where the texts behind elisions can be found.
type TextSources struct {
	// Former is an earlier result of [TextSources.TextsOf].
	Former LongTexts
	// Objects are whole objects, live or rendered, by key.
	Objects map[string]*unstructured.Unstructured
	// Secrets find the known secrets, and Key is that of the record, with which they are hashed.
	Secrets []*redact.Redactor
	Key     []byte
}

// TextsOf returns the texts behind the elisions in the state JSON of objects, so that a later plan can show which
// of their lines change. It is nil if there are none.
func (s TextSources) TextsOf(stateJSON map[string]string) LongTexts {
	texts := LongTexts{}
	for key, text := range stateJSON {
		for pointer, elision := range elidedTexts(text) {
			if former, known := s.Former[elision]; known {
				texts[elision] = former // A text that was withheld stays so.
			} else if whole := s.Objects[key]; whole != nil && texts[elision] == "" {
				// Several fields can have the same elision. If one of them has changed since, it yields no text, and
				// the next one is tried.
				texts[elision] = textAt(whole, pointer, elision)
			}
		}
	}
	if len(texts) == 0 {
		return nil
	}

	// Withhold the texts that exceed the limit. Sorting makes each run choose the same ones.
	room := allTextsLimit
	for _, elision := range slices.Sorted(maps.Keys(texts)) {
		texts[elision] = redact.WithStandIns(texts[elision], s.Key, s.Secrets...)
		room -= len(texts[elision])
		if room < 0 {
			texts[elision] = ""
		}
	}
	return texts
}

// Cover reports whether each elided text in an object's state JSON is present or withheld.
func (t LongTexts) Cover(stateJSON string) bool {
	for _, elision := range elidedTexts(stateJSON) {
		if _, known := t[elision]; !known {
			return false
		}
	}
	return true
}

// elidedTexts returns the elisions in an object's state JSON, by JSON pointer. It leaves out CRDs, whose elisions
// are schemas and no texts, and Secrets, whose texts are never stored.
func elidedTexts(stateJSON string) map[string]string {
	if !strings.Contains(stateJSON, diff.ElisionMarker) {
		return nil // Most objects have no elision, and need not be decoded.
	}

	content, _ := object.DecodeCanonical(stateJSON) // The provider has encoded the text itself.
	kind := (&unstructured.Unstructured{Object: content}).GroupVersionKind().GroupKind()
	if kind == crd.Kind || kind == object.SecretKind {
		return nil
	}

	elisions := map[string]string{}
	for at, text := range jsonvalue.Texts(content) {
		if diff.IsElided(text) {
			elisions[at.Pointer()] = text
		}
	}
	return elisions
}

// textAt returns the text at a pointer of an object, which an elision stands for. It is empty if the text must be
// withheld.
func textAt(whole *unstructured.Unstructured, pointer, elision string) string {
	value, _ := jsonvalue.ValueAt(whole.Object, pointer)
	text, _ := value.(string)
	if len(text) > textLimit || Elide(text) != elision {
		// The text is too large to store, or the field has changed since it was elided.
		return ""
	}
	if IsMasked(text) || strings.HasPrefix(pointer, "/binaryData/") || isBinary(text) {
		// A text such as "(sensitive, v1)" was elided because it looks like the mask of a secret, and must not come
		// back. Binary data has no lines that a plan could show.
		return ""
	}
	return text
}

// isBinary reports whether a text is base64 or no UTF-8, or has characters that steer a terminal.
func isBinary(text string) bool {
	// A list of words, one on each line, can be valid base64, too. But real base64 has longer lines.
	const shortestLine = 60
	first, _, _ := strings.Cut(text, "\n")
	_, err := base64.StdEncoding.DecodeString(text)
	isBase64 := err == nil && len(first) >= shortestLine
	return isBase64 || !utf8.ValidString(text) || object.MisleadsTerminal(text)
}
