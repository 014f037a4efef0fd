package generated

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Pair is a rendered object with its counterpart in the cluster.
type Pair struct {
	Key            string
	Rendered, Live *unstructured.Unstructured
	// Fields are the JSON pointers to the fields of the rendered object that depend on new values.
	Fields []string
	// IsLeft means that a former installation has left the live object, so that its certificates may be for other hosts.
	IsLeft bool
	// Unmatched are those of the fields that contain a certificate whose chain is generated again; see [Search.ReadBack].
	Unmatched []string
}

// FromLive reads generated values back from live objects: it returns what these have where their manifests have the
// newly generated values in fresh. It omits a value that no field contains literally, or whose live field differs in
// the text around it.
func FromLive(fresh component.Generated, pairs []Pair) component.Generated {
	// texts are by the identity of the value, and then by its part, such as Cert or Key. The first object wins.
	forms := formsOf(fresh)
	texts := map[string]map[string]string{}
	for _, pair := range pairs {
		for read, text := range pair.readLiveTexts(forms) {
			if texts[read.id] == nil {
				texts[read.id] = map[string]string{}
			}
			if _, known := texts[read.id][read.part]; !known {
				texts[read.id][read.part] = text
			}
		}
	}

	taken := component.Generated{}
	for _, id := range slices.Sorted(maps.Keys(texts)) {
		value := fresh[id]
		// A part that was not found stays new. So a CA whose key is in no object gets a key that does not fit it.
		all := partsOf(value)
		maps.Copy(all, texts[id])

		// A certificate is only replaced by a text that is a certificate, too.
		read := withParts(value, all)
		if Certificate(value) == nil || Certificate(read) != nil {
			taken[id] = read
		}
	}
	return taken
}

// readLiveTexts returns the texts that the live object has where the rendered one has new values.
// forms is the result of [formsOf] for these values.
func (p Pair) readLiveTexts(forms map[string]valuePart) map[valuePart]string {
	all := map[valuePart]string{}
	eachText(p.Rendered, func(pointer, text string) {
		dependsOnNewValue := slices.ContainsFunc(p.Fields, func(field string) bool {
			return pointer == field || strings.HasPrefix(pointer, field+"/")
		})
		if !dependsOnNewValue {
			return
		}
		value, exists := p.liveValue(pointer)
		if !exists {
			return
		}
		maps.Copy(all, readBack(forms, text, textAt(p.Live, pointer, value)))
	})
	return all
}

// liveValue returns what the live object has for a rendered field. List items are matched by their content, because
// a newer chart can give an environment variable another index.
func (p Pair) liveValue(pointer string) (value any, exists bool) {
	// A new value differs from the live one, so it must not identify a list item. Cover marks the fields with new
	// values as secret, and Counterpart never matches items by the value of such a field.
	rendered := diff.Privacy{Pointers: p.Fields}.Cover(p.Rendered.Object)
	livePointer, ok := diff.Counterpart(pointer, rendered, p.Live.Object)
	if !ok {
		return nil, false
	}
	return jsonvalue.ValueAt(p.Live.Object, livePointer)
}

// liveText is [Pair.liveValue] for a string. A value of another type counts as missing.
func (p Pair) liveText(pointer string) (text string, exists bool) {
	value, _ := p.liveValue(pointer)
	text, exists = value.(string)
	return text, exists
}
