package privacy

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// ownWords are the words that Helm, kustomize, the provider, a template or the API server can write without any file or input.
const ownWords = "true false null nil Helm kustomize config secret hash stopped /dev/termination-log default-scheduler kubernetes.io" +
	" once on-object-or-component-change recreate orphan" // the policies of hooks

// newCensor returns the rule for words. Both of Terraform's plans get the same ones.
func (p *Policy) newCensor(s Sources) *redact.Censor {
	c := s.Component
	return redact.NewCensor(func() (redact.Vocabulary, []redact.Input) {
		public := redact.Vocabulary{}
		s.AddWords(public)
		public.Add(p.prior.Private.PublicWords, ownWords)

		// The plan prints these names and exported values anyway.
		public.Add(c.Namespace, c.Name, c.TargetNamespace, c.TargetName)
		public.Add(slices.Concat(s.Keys, keysOf(p.prior.Objects), slices.Collect(maps.Values(c.Exported)))...)
		return public, c.Hidden.Inputs()
	}, p.passwords.ofInputs, p.passwords.ofSecrets)
}

// DependsOn reports whether the value of a variable of post_build can alter what is printed.
func (p *Policy) DependsOn(variable string) bool {
	return p.censor != nil && p.censor.DependsOn(variable)
}

// WordsToStore returns the public words of some objects, given as state JSON, and of their long texts. With them, the next
// plan can print the old side of an upgrade, although it has only the new source. No word of a password is among them.
func (p *Policy) WordsToStore(objects, longTexts []string) string {
	if p.censor == nil {
		return p.prior.Private.PublicWords // Nothing was rendered.
	}

	texts := slices.Clone(longTexts)
	for _, text := range objects {
		texts = append(texts, diff.CensoredTexts(jsonvalue.Object(text))...)
	}
	words := p.censor.PublicWords(texts)
	words.Remove(p.passwords.inSecrets...)
	return words.String()
}
