package generated

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Difference has the rendered and the live text of a field. Those of a Secret are decoded.
type Difference struct{ rendered, live string }

// Differences returns those of the fields that [Pair.Keep] has returned with their live texts.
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

// KeepRepeated returns those of the lost fields that only repeat what other fields keep, and the rest. A Secret that
// keeps its password is of no use if a variable with the same password gets a new one. A checksum is no repetition,
// and neither is a field with a further change.
func (p Pair) KeepRepeated(
	pointers []string, others []Difference,
) (helmGenerated []component.HelmGeneratedField, lost []string) {
	for _, pointer := range pointers {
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

// repeats reports whether the texts differ just as those of another field do, or only in whole texts of others.
func (d Difference) repeats(others []Difference) bool {
	text := d.rendered
	for _, other := range others {
		if other.rendered == other.live || other.rendered == "" {
			continue
		}
		if d.core() == other.core() {
			return true
		}
		text = strings.ReplaceAll(text, other.rendered, other.live)
	}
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
