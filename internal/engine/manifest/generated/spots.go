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

// spot is a text that contains a part of a value, either in clear or in base64.
type spot struct {
	id, part string
	encoded  bool
}

// found is an occurrence of a spot in a text.
type found struct {
	spot
	start, end int
}

// shortest is the minimum length of a value that is found inside a longer text. A shorter value
// must be the whole text.
const shortest = 6

// ContainedIn returns the identities of the values that an object contains.
func ContainedIn(values component.Generated, obj *unstructured.Unstructured) []string {
	var ids []string
	forms := formsOf(values)
	eachText(obj, func(_, text string) {
		for _, occurrence := range occurrences(forms, text) {
			ids = append(ids, occurrence.id)
		}
	})
	slices.Sort(ids)
	return slices.Compact(ids)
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

// formsOf returns the texts in which objects can contain the values.
func formsOf(values component.Generated) map[string]spot {
	forms := map[string]spot{}
	for id, value := range values {
		for part, text := range partsOf(value) {
			if text == "" {
				continue
			}
			forms[text] = spot{id: id, part: part}
			forms[base64.StdEncoding.EncodeToString([]byte(text))] = spot{id: id, part: part, encoded: true}
			if trimmed := strings.TrimSpace(text); trimmed != text && trimmed != "" {
				// Templates often trim the last newline of a certificate.
				forms[trimmed] = spot{id: id, part: part}
			}
		}
	}
	return forms
}

// occurrences returns where values stand in a text, in order and without overlaps. Longer ones come
// first.
func occurrences(forms map[string]spot, text string) []found {
	var all []found
	for form, what := range forms {
		if len(form) < shortest {
			if form == text {
				all = append(all, found{what, 0, len(text)})
			}
			continue
		}
		for from := 0; ; {
			at := strings.Index(text[from:], form)
			if at < 0 {
				break
			}
			all = append(all, found{what, from + at, from + at + len(form)})
			from += at + len(form)
		}
	}
	slices.SortFunc(all, func(a, b found) int {
		if a.start != b.start {
			return a.start - b.start
		}
		return b.end - a.end
	})
	end := 0
	return slices.DeleteFunc(all, func(f found) bool {
		if f.start < end {
			return true
		}
		end = f.end
		return false
	})
}

// readBack returns the texts that another text has where the first one has values. The rest of both
// has to be the same.
func readBack(forms map[string]spot, text, other string) map[spot]string {
	places := occurrences(forms, text)
	if len(places) == 0 {
		return nil
	}
	var pattern strings.Builder
	written := 0
	for _, place := range places {
		pattern.WriteString(regexp.QuoteMeta(text[written:place.start]) + shapeOf(text[place.start:place.end]))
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
	texts := map[spot]string{}
	for i, place := range places {
		read := match[i+1]
		if place.encoded {
			decoded, err := base64.StdEncoding.DecodeString(read)
			if err != nil {
				continue
			}
			read = string(decoded)
		}
		texts[place.spot] = read
	}
	return texts
}

// shapeOf returns the pattern for another value in the place of this one. A PEM block has its own end,
// so the certificates of a chain stay apart.
func shapeOf(value string) string {
	if !strings.HasPrefix(value, "-----BEGIN ") {
		return "(.+?)"
	}
	trailingSpace := value[len(strings.TrimSpace(value)):]
	return `(-----BEGIN .+?-----END [A-Z ]+-----` + trailingSpace + ")"
}

// eachText calls visit for each text of an object with its JSON pointer. The data of a Secret is
// decoded.
func eachText(obj *unstructured.Unstructured, visit func(pointer, text string)) {
	for at, leaf := range jsonvalue.Leaves(obj.Object) {
		if _, isBool := leaf.(bool); leaf != nil && !isBool {
			pointer := at.Pointer()
			visit(pointer, textAt(obj, pointer, leaf))
		}
	}
}

// textAt returns the text of a leaf, in clear.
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
