package generated

import (
	"encoding/base64"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// valuePart says what a text in an object stands for: the identity of a generated value, and which of its parts;
// see [partsOf]. encoded means that the text is in base64.
type valuePart struct {
	id, part string
	encoded  bool
}

// occurrence is the place of a valuePart in a text, as byte offsets.
type occurrence struct {
	valuePart
	start, end int
}

// minSearchLength is the minimum length of a value that is found inside a longer text. A shorter value
// would match by chance, so it must be the whole text.
const minSearchLength = 6

// ContainedIn returns the identities of the values that an object contains.
func ContainedIn(values component.Generated, obj *unstructured.Unstructured) []string {
	return SearchFor(values)(obj)
}

// SearchFor returns [ContainedIn] for many objects. It prepares the values only once.
func SearchFor(values component.Generated) func(*unstructured.Unstructured) []string {
	forms := formsOf(values)
	return func(obj *unstructured.Unstructured) (ids []string) {
		eachText(obj, func(_, text string) {
			for _, place := range occurrences(forms, text) {
				ids = append(ids, place.id)
			}
		})
		slices.Sort(ids)
		return slices.Compact(ids)
	}
}

// FieldsOf returns the JSON pointers to the fields of an object that contain values.
func FieldsOf(values component.Generated, obj *unstructured.Unstructured) []string {
	var pointers []string
	forms := formsOf(values)
	eachText(obj, func(pointer, text string) {
		if len(occurrences(forms, text)) > 0 {
			pointers = append(pointers, pointer)
		}
	})
	slices.Sort(pointers)
	return pointers
}

// formsOf returns the texts to search for in objects, each with what it stands for. A value can occur as it is, in
// base64, or trimmed.
func formsOf(values component.Generated) map[string]valuePart {
	forms := map[string]valuePart{}
	for id, value := range values {
		for part, text := range partsOf(value) {
			if text == "" {
				continue
			}
			forms[text] = valuePart{id: id, part: part}
			forms[base64.StdEncoding.EncodeToString([]byte(text))] = valuePart{id: id, part: part, encoded: true}
			if trimmed := strings.TrimSpace(text); trimmed != text && trimmed != "" {
				// Templates often trim the last newline of a certificate.
				forms[trimmed] = valuePart{id: id, part: part}
			}
		}
	}
	return forms
}

// occurrences returns where the forms of generated values stand in a text, in order and without overlaps.
func occurrences(forms map[string]valuePart, text string) []occurrence {
	var all []occurrence
	for form, what := range forms {
		if len(form) < minSearchLength {
			if form == text {
				all = append(all, occurrence{what, 0, len(text)})
			}
			continue
		}

		for from := 0; ; {
			at := strings.Index(text[from:], form)
			if at < 0 {
				break
			}
			all = append(all, occurrence{what, from + at, from + at + len(form)})
			from += at + len(form)
		}
	}

	// Of two that start at the same place, the longer comes first, such as a certificate with its last newline.
	slices.SortFunc(all, func(a, b occurrence) int {
		if a.start != b.start {
			return a.start - b.start
		}
		return b.end - a.end
	})

	// Drop each one that overlaps an earlier one.
	end := 0
	return slices.DeleteFunc(all, func(f occurrence) bool {
		if f.start < end {
			return true
		}
		end = f.end
		return false
	})
}

// readBack returns what other, a live text, has in the places where the rendered text has generated values. For
// "user:NEW@db" and "user:OLD@db", that is OLD. It returns nil if text has no value, or if the rest differs.
func readBack(forms map[string]valuePart, text, other string) map[valuePart]string {
	places := occurrences(forms, text)
	if len(places) == 0 {
		return nil
	}

	// Turn the rendered text into a regular expression, with a group in place of each value.
	var pattern strings.Builder
	written := 0
	for _, place := range places {
		pattern.WriteString(regexp.QuoteMeta(text[written:place.start]) + patternFor(text[place.start:place.end]))
		written = place.end
	}
	matcher, err := regexp.Compile(`(?s)\A` + pattern.String() + regexp.QuoteMeta(text[written:]) + `\z`)
	if err != nil {
		return nil // The text is too long.
	}
	match := matcher.FindStringSubmatch(other)
	if match == nil {
		return nil
	}

	texts := map[valuePart]string{}
	for i, place := range places {
		read := match[i+1]
		if place.encoded {
			decoded, err := base64.StdEncoding.DecodeString(read)
			if err != nil {
				continue // The live text is not base64, so it cannot be such a value.
			}
			read = string(decoded)
		}
		texts[place.valuePart] = read
	}
	return texts
}

// patternFor returns a group of a regular expression that matches another value in the place of this one. A PEM block
// is matched up to its own END line, so that the certificates of a chain stay apart.
func patternFor(value string) string {
	if !strings.HasPrefix(value, "-----BEGIN ") {
		return "(.+?)"
	}
	trailingSpace := value[len(strings.TrimSpace(value)):]
	return `(-----BEGIN .+?-----END [A-Z ]+-----` + trailingSpace + ")"
}

// eachText calls visit for each string and number of an object, with its JSON pointer. The data of a Secret is
// decoded. Booleans and nulls cannot be generated values.
func eachText(obj *unstructured.Unstructured, visit func(pointer, text string)) {
	for at, leaf := range jsonvalue.Leaves(obj.Object) {
		if _, isBool := leaf.(bool); leaf != nil && !isBool {
			pointer := at.Pointer()
			visit(pointer, textAt(obj, pointer, leaf))
		}
	}
}

// textAt returns the text of value, which is the leaf of obj at a JSON pointer. It decodes the data of a Secret,
// unless that is not valid base64.
func textAt(obj *unstructured.Unstructured, at string, value any) string {
	text := object.LeafText(value)
	if obj.GroupVersionKind().GroupKind() != object.SecretKind || !strings.HasPrefix(at, "/data/") {
		return text
	}
	if decoded, err := base64.StdEncoding.DecodeString(text); err == nil {
		return string(decoded)
	}
	return text
}
