package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/privacy"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// WithPrivacy returns a rendered preview with the policy of its plan. annotationPrefix is that of the provider's own
// annotations.
func (p Preview) WithPrivacy(annotationPrefix string) Preview {
	rendered := p.Desired.Rendered
	sources := privacy.Sources{
		Component: p.Component,
		Baseline:  p.Baseline,
		AddWords: func(public redact.Vocabulary) {
			p.Inputs.AddPublicWords(public, rendered.Input.Files)
			public.Add(annotationPrefix)
			public.Add(p.configChangeWords()...)
		},
		Wants:   rendered.Wants,
		Objects: p.Planned.Objects,
		Digests: p.Planned.ManifestDigests,
	}
	for _, hook := range rendered.Hooks {
		sources.Hooks = append(sources.Hooks, hook.Want)
	}
	for key := range p.Planned.Objects {
		// A generated name differs when Terraform plans again.
		if !p.Planned.UnknownNames || !p.Planned.UnknownContent[key] {
			sources.Keys = append(sources.Keys, key)
		}
	}

	p.privacy = privacy.New(sources)
	return p
}

// Privacy returns what the plan may print. Until [Preview.WithPrivacy], no word of the source counts as public.
func (p Preview) Privacy() *privacy.Policy {
	if p.privacy == nil {
		return privacy.New(privacy.Sources{Component: p.Component, Baseline: p.Baseline})
	}
	return p.privacy
}

// PublicWordsToStore returns the public words of the objects that an apply leaves.
func (p Preview) PublicWordsToStore(objects map[string]string, succeeded bool) string {
	// After a failure, the next refresh can find the planned text in an object that the apply has not counted as reached.
	sides := []map[string]string{objects}
	if !succeeded {
		sides = append(sides, p.Planned.Objects)
	}

	var stateJSON, longTexts []string
	for _, side := range sides {
		stateJSON = slices.AppendSeq(stateJSON, maps.Values(side))
		longTexts = slices.AppendSeq(longTexts, maps.Values(p.longTexts(side)))
	}
	return p.Privacy().WordsToStore(stateJSON, longTexts)
}

// mayHideUnknownVariable reports whether a variable that is known only at apply can alter what is printed. Once a password
// or an input is known, it is hidden wherever it stands.
func (p Preview) mayHideUnknownVariable() bool {
	return slices.ContainsFunc(p.Component.Unresolved, redact.IsCredential) ||
		slices.ContainsFunc(p.Component.Unresolved, p.Privacy().DependsOn)
}

// withoutHashes returns a text of the plan without the hashes in the names of generated Secrets.
func (p Preview) withoutHashes(text string) string { return p.hashedNames().Hide(text) }

func (p Preview) hashedNames() redact.HashedNames {
	names := redact.HashedNames{}
	names.Add(maps.Keys(p.Baseline.PriorObjects()))
	names.Add(maps.Keys(p.Planned.Changes))
	if prior := p.Baseline.Prior; prior != nil {
		names.Add(maps.Keys(prior.Changes))
	}
	return names
}
