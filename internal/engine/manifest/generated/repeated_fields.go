package generated

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Difference has the rendered and the live text of a field. Those of a Secret are decoded.
type Difference struct{ rendered, live string }

// Differences returns the rendered and the live text of each field that [Pair.Keep] has kept.
func (p Pair) Differences(helmGenerated []component.HelmGeneratedField) (all []Difference) {
	for _, field := range helmGenerated {
		all = append(all, p.differenceAt(field.Pointer))
	}
	return all
}

func (p Pair) differenceAt(pointer string) Difference {
	rendered, _ := stringAt(p.Rendered, pointer)
	live, _ := p.liveText(pointer)
	return Difference{textAt(p.Rendered, pointer, rendered), textAt(p.Live, pointer, live)}
}

// KeepRepeated is the second pass after [Pair.Keep], over the pointers that it has not kept. others are the
// differences of the fields that it has kept, in all objects. A field that only repeats these keeps its live text,
// too. A Secret that keeps its password is of no use if a variable with the same password gets a new one.
//
// It returns the kept fields, and the pointers to the rest, such as checksums and fields with a further change.
func (p Pair) KeepRepeated(
	pointers []string, others []Difference,
) (helmGenerated []component.HelmGeneratedField, lost []string) {
	for _, pointer := range pointers {
		// A certificate whose CA is generated again is replaced, even if it only repeats another field.
		if slices.Contains(p.Unmatched, pointer) || !p.differenceAt(pointer).repeats(others) {
			lost = append(lost, pointer)
			continue
		}

		rendered, _ := stringAt(p.Rendered, pointer)
		live, _ := p.liveText(pointer)
		helmGenerated = append(helmGenerated, component.HelmGeneratedField{
			Object:   p.Key,
			Pointer:  pointer,
			Text:     live,
			Rendered: object.ShortDigest(rendered),
		})
	}
	return helmGenerated, lost
}

// repeats reports whether the differences of other fields fully explain why this field's two texts differ.
func (d Difference) repeats(others []Difference) bool {
	text := d.rendered
	for _, other := range others {
		if other.rendered == other.live || other.rendered == "" {
			continue // This field explains no difference, and an empty text would match everywhere.
		}
		if d.core() == other.core() {
			return true // Both differ in the same password, even if one has it inside a URL.
		}
		text = strings.ReplaceAll(text, other.rendered, other.live)
	}

	// The field may contain the whole texts of several others, or one of them twice. If nothing was replaced, it
	// repeats none of them, even if its two texts are equal.
	return text == d.live && text != d.rendered
}

// core drops the beginning and the end that both texts share, such as the rest of a URL.
func (d Difference) core() Difference {
	a := d.rendered
	b := d.live
	for a != "" && b != "" && a[0] == b[0] {
		a = a[1:]
		b = b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a = a[:len(a)-1]
		b = b[:len(b)-1]
	}
	return Difference{a, b}
}
