package preview

import (
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// LongTextsToStore returns the long texts that private state keeps for the objects that an apply leaves. takingOver
// means that the takeover of a Helm release is still unfinished.
//
// The values of the release count as secrets only until then. So a text with such a value is left out, and not stored
// as withheld, which it would stay after the takeover.
func (p Preview) LongTextsToStore(objects map[string]string, takingOver bool) fields.LongTexts {
	texts := p.longTexts(objects)
	if takingOver {
		maps.DeleteFunc(texts, func(_, text string) bool { return p.Privacy().HasHelmValue(text) })
	}
	return texts
}

// longTexts returns the elided texts of planned or prior objects, given as state JSON. They come from private state
// and from the manifests, and have stand-ins for their passwords.
func (p Preview) longTexts(objects map[string]string) fields.LongTexts {
	sources := p.Privacy().TextSources(p.Baseline.HashKey())
	sources.Objects = map[string]*unstructured.Unstructured{}
	for _, want := range p.Desired.Rendered.Wants {
		// A manifest only has the texts of the planned side. An unknown object can differ when Terraform plans again.
		if !p.Planned.UnknownContent[want.Key] && objects[want.Key] == p.Planned.Objects[want.Key] {
			sources.Objects[want.Key] = want.Object
		}
	}
	return sources.TextsOf(objects)
}

// changedLongTexts returns the long texts of the objects that differ, from before and after the apply.
func (p Preview) changedLongTexts() fields.LongTexts {
	texts := fields.LongTexts{}
	if prior := p.Baseline.Prior; prior != nil {
		maps.Copy(texts, p.longTexts(p.differingObjects(prior.Objects, p.Planned.Objects)))
		maps.Copy(texts, p.longTexts(p.differingObjects(p.Planned.Objects, prior.Objects)))
	}
	maps.DeleteFunc(texts, func(_, text string) bool { return p.Privacy().HasHelmValue(text) })
	return texts
}

// differingObjects returns the objects of side that are missing or different in other. One map has the prior objects,
// and the other the planned ones. Objects with unknown content are left out.
func (p Preview) differingObjects(side, other map[string]string) map[string]string {
	changing := maps.Clone(side)
	maps.DeleteFunc(changing, func(key, text string) bool {
		return text == other[key] || p.Planned.UnknownContent[key]
	})
	return changing
}
