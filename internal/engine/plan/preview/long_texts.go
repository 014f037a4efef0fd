package preview

import (
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

// LongTexts returns the texts behind the folds of planned or prior objects. They come from private state and from
// the manifests, and those with a secret are withheld.
func (p Preview) LongTexts(shown map[string]string) fields.LongTexts {
	sources := fields.TextSources{Objects: map[string]*unstructured.Unstructured{}, IsSecret: p.Component.Hidden.Finds}
	if p.Baseline.Prior != nil {
		sources.Former = p.Baseline.Prior.Private.LongTexts
	}
	for _, want := range p.Desired.Rendered.Wants {
		// An unknown object can differ when Terraform plans again.
		if !p.Planned.UnknownContent[want.Key] && shown[want.Key] == p.Planned.Objects[want.Key] {
			sources.Objects[want.Key] = want.Object
		}
	}
	return sources.TextsOf(shown)
}

// changingTexts returns the long texts of the objects that differ, from before and after the apply.
func (p Preview) changingTexts() fields.LongTexts {
	texts := fields.LongTexts{}
	if prior := p.Baseline.Prior; prior != nil {
		for _, sides := range [][2]map[string]string{{prior.Objects, p.Planned.Objects}, {p.Planned.Objects, prior.Objects}} {
			changing := maps.Clone(sides[0])
			maps.DeleteFunc(changing, func(key, text string) bool { return text == sides[1][key] || p.Planned.UnknownContent[key] })
			maps.Copy(texts, p.LongTexts(changing))
		}
	}
	return texts
}
