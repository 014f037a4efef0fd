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
	helmValues := p.Component.Hidden.HelmValues
	p.Component.Hidden.HelmValues = nil

	texts := p.longTexts(objects)
	if takingOver && helmValues != nil {
		maps.DeleteFunc(texts, func(_, text string) bool { return helmValues.Finds(text) })
	}
	return texts
}

// longTexts returns the elided texts of planned or prior objects, given as state JSON. They come from private state
// and from the manifests, and those with a secret are withheld.
func (p Preview) longTexts(objects map[string]string) fields.LongTexts {
	return p.textSources(objects).TextsOf(objects)
}

// textSources returns where the elided texts of some objects can be found: in private state, and in their manifests.
func (p Preview) textSources(objects map[string]string) fields.TextSources {
	sources := fields.TextSources{
		Objects:  map[string]*unstructured.Unstructured{},
		IsSecret: p.Component.Hidden.FindsSecret,
	}
	if p.Baseline.Prior != nil {
		sources.Former = p.Baseline.Prior.Private.LongTexts
	}

	for _, want := range p.Desired.Rendered.Wants {
		// A manifest only has the texts of the planned side. An unknown object can differ when Terraform plans again.
		if !p.Planned.UnknownContent[want.Key] && objects[want.Key] == p.Planned.Objects[want.Key] {
			sources.Objects[want.Key] = want.Object
		}
	}
	return sources
}

// changedLongTexts returns the long texts of the objects that differ, from before and after the apply.
func (p Preview) changedLongTexts() fields.LongTexts {
	texts := fields.LongTexts{}
	if prior := p.Baseline.Prior; prior != nil {
		maps.Copy(texts, p.longTexts(p.differingObjects(prior.Objects, p.Planned.Objects)))
		changing := p.differingObjects(p.Planned.Objects, prior.Objects)
		mayBeEdited := p.editedObjects()
		maps.Copy(texts, p.longTexts(changing))

		// Where an edited object gets a variable such as ${PASSWORD} back, the line that it replaces can have the
		// password. An empty text is withheld, so the plan shows no lines.
		maps.DeleteFunc(changing, func(key, _ string) bool { return !mayBeEdited(key) })
		for marker, text := range p.longTexts(changing) {
			if p.Component.Hidden.FindsVariable(text) {
				texts[marker] = ""
			}
		}
	}
	return texts
}

// passwordsInLongTexts says what looks like a password in the planned long texts of the objects that differ.
func (p Preview) passwordsInLongTexts() map[string]string {
	if p.Baseline.Prior == nil {
		return nil
	}
	changing := p.differingObjects(p.Planned.Objects, p.Baseline.Prior.Objects)
	return p.textSources(changing).PasswordsIn(changing)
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
