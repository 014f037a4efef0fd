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
	// Unmatched are those of the fields that contain a value of [Unmatched].
	Unmatched []string
}

// FromLive returns the values that existing objects have in place of new ones. It omits values that
// no field contains, or that a field contains together with another text.
func FromLive(fresh component.Generated, pairs []Pair) component.Generated {
	forms := formsOf(fresh)
	texts := map[string]map[string]string{}
	for _, pair := range pairs {
		for read, text := range pair.read(forms) {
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
		all := partsOf(value)
		maps.Copy(all, texts[id])
		read := withParts(value, all)
		if Certificate(value) == nil || Certificate(read) != nil {
			taken[id] = read
		}
	}
	return taken
}

// read returns the texts of the live object in the place of new values.
func (p Pair) read(forms map[string]spot) map[spot]string {
	all := map[spot]string{}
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

// liveValue returns what the live object has for a rendered field. A newer chart can give a variable another index.
func (p Pair) liveValue(pointer string) (value any, exists bool) {
	// A new value differs from the live one, so it cannot identify its item.
	rendered := diff.Privacy{Pointers: p.Fields}.Cover(p.Rendered.Object)
	livePointer, ok := diff.Counterpart(pointer, rendered, p.Live.Object)
	if !ok {
		return nil, false
	}
	return jsonvalue.ValueAt(p.Live.Object, livePointer)
}

func (p Pair) liveText(pointer string) (text string, exists bool) {
	value, _ := p.liveValue(pointer)
	text, exists = value.(string)
	return text, exists
}
