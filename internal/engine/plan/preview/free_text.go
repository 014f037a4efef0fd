package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Censor returns what decides about the free text of the objects, or nil if nothing in them can come from an input.
// annotationPrefix is that of the provider's own annotations. Both of Terraform's plans get the same public words.
func (p Preview) Censor(annotationPrefix string) *redact.Censor {
	// After a failed apply, objects can still have an input that neither configuration nor state has.
	formerWords := p.priorPublicWords()
	if p.Component.Hidden.Inputs == nil && formerWords == "" {
		return nil
	}

	return redact.NewCensor(func() (redact.Vocabulary, []redact.Input) {
		var given []redact.Input
		if p.Component.Hidden.Inputs != nil {
			given = p.Component.Hidden.Inputs()
		}

		public := redact.Vocabulary{}
		p.Inputs.AddPublicWords(public, p.Desired.Rendered.Input.Files)
		public.Add(formerWords, annotationPrefix, ownWords)
		public.Add(p.printedNames()...)
		return public, given
	})
}

// ownWords are the words that Helm, kustomize, the provider or a template can write without any file or input.
const ownWords = "true false null nil Helm kustomize config secret hash stopped"

func (p Preview) priorPublicWords() string {
	if p.Baseline.Prior == nil {
		return ""
	}
	return p.Baseline.Prior.Private.PublicWords
}

// printedNames returns the names and exported values that the plan prints anyway.
func (p Preview) printedNames() []string {
	c := p.Component
	names := []string{c.Namespace, c.Name, c.TargetNamespace, c.TargetName}
	names = slices.AppendSeq(names, maps.Values(c.Exported))
	names = slices.AppendSeq(names, maps.Keys(p.Baseline.PriorObjects()))
	for key := range p.Planned.Objects {
		// A generated name differs when Terraform plans again.
		if !p.Planned.UnknownNames || !p.Planned.UnknownContent[key] {
			names = append(names, key)
		}
	}
	return names
}

// EditedManifests returns the manifests of the objects that differ from the plan only because somebody has edited them.
func (p Preview) EditedManifests() map[string]any {
	prior := p.Baseline.Prior
	if prior == nil || !component.IsSuccessStatus(prior.Status) {
		return nil // After a failed or suspended apply, an object can be older than its digest.
	}

	manifests := map[string]any{}
	for _, want := range p.Desired.Rendered.Wants {
		// The digest of an object with generated values says nothing about its content.
		isAsApplied := want.Nondeterministic == "" && prior.Private.ManifestDigests[want.Key] == p.Planned.ManifestDigests[want.Key]
		differs := prior.Objects[want.Key] != p.Planned.Objects[want.Key]
		if isAsApplied && differs && overview.ParseEntry(prior.Changes[want.Key]).Verb == overview.Drifted {
			manifests[want.Key] = want.Object.Object
		}
	}
	return manifests
}

// PublicWordsToStore returns the public words of the objects that an apply leaves. With them, the next plan can print
// the old side of an upgrade, although it has only the new source.
func (p Preview) PublicWordsToStore(objects map[string]string, succeeded bool) string {
	censor := p.Component.Hidden.Censor
	switch {
	case censor == nil:
		return p.priorPublicWords() // Nothing was rendered, or there never was an input.
	case succeeded && !p.Component.Hidden.HasInputs:
		return "" // No object has an input any more.
	}

	// After a failure, the next refresh can find the planned text in an object that the apply has not counted as reached.
	texts := []string{"true"} // The result is never empty, because it also says that the objects have had inputs.
	sides := []map[string]string{objects}
	if !succeeded {
		sides = append(sides, p.Planned.Objects)
	}
	for _, side := range sides {
		texts = slices.AppendSeq(texts, maps.Values(p.longTexts(side)))
		for _, text := range side {
			texts = append(texts, diff.CensoredTexts(jsonvalue.Object(text))...)
		}
	}
	return censor.PublicWords(texts)
}

// censorsUnknownVariable reports whether a variable that is known only at apply can alter what is printed of free text.
func (p Preview) censorsUnknownVariable() bool {
	censor := p.Component.Hidden.Censor
	return censor != nil && slices.ContainsFunc(p.Component.Unresolved, censor.DependsOn)
}

// withoutHashes returns a text of the plan without the hashes in the names of generated Secrets.
func (p Preview) withoutHashes(text string) string {
	names := redact.HashedNames{}
	names.Add(maps.Keys(p.Baseline.PriorObjects()))
	names.Add(maps.Keys(p.Planned.Changes))
	if prior := p.Baseline.Prior; prior != nil {
		names.Add(maps.Keys(prior.Changes))
	}
	return names.Hide(text)
}
