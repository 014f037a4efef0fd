// Package privacy decides what a plan prints of a component's objects, besides what they mask.
//
// There is one rule: a value is printed only if its words are public. vocabulary.go says which words are, and the package
// diff knows the exceptions, such as images. A guess at a password only takes words or exceptions away; see passwords.go.
//
// A [Policy] is made once for each plan, and never changed. It uses no live object, because Terraform refuses details
// that differ when it plans again.
package privacy

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Sources are what a policy is made of. Until the objects are rendered, only Component and Baseline are set.
type Sources struct {
	Component component.Component
	Baseline  record.Baseline
	// AddWords adds the words of the source's files, and of all else that is no argument.
	AddWords func(redact.Vocabulary)
	// Wants are the rendered objects, and Hooks those of the hooks.
	Wants, Hooks []*component.Want
	// Objects and Digests are the planned state JSON and the digests of the manifests, by key.
	Objects, Digests map[string]string
	// Keys are those of the planned objects that are the same when Terraform plans again.
	Keys []string
}

// Policy says what one plan prints.
type Policy struct {
	component component.Component
	prior     record.Prior
	// censor is nil until the objects are rendered, and if all words are public.
	censor    *redact.Censor
	passwords passwords
	// helmValues finds the values of the Helm release that the plan takes over; nil for none. Helm does not record which
	// of them are secret, so the plan prints none, not even as an image or a host.
	helmValues *redact.Redactor
	// edited has the [diff.FreeText.Manifest] of the objects, by key.
	edited map[string]any
}

// New returns the policy of a plan.
func New(s Sources) *Policy {
	p := &Policy{component: s.Component}
	if s.Baseline.Prior != nil {
		p.prior = *s.Baseline.Prior
	}
	if rec := s.Baseline.RecordOrStandIn(); record.TakingOver(rec) {
		p.helmValues = rec.ReleaseSecrets
	}

	p.passwords = passwordsOf(s, p.prior)
	p.edited = p.editedManifests(s)
	if s.AddWords != nil && s.Component.Hidden.Inputs != nil {
		p.censor = p.newCensor(s)
	}
	return p
}

// Of returns what the plan does not print of the object with a key.
func (p *Policy) Of(key string) diff.Privacy {
	c := p.component
	privacy := diff.Privacy{
		Pointers: c.SensitiveFields.Of(c.Spellings(key)...),
		IsSecret: p.helmValues.Finds,
		FreeText: diff.FreeText{Censor: p.censor, Manifest: p.edited[key]},
		NoValues: c.Hidden.AllValues,
	}
	if p.censor == nil {
		privacy.FreeText = c.Hidden.PathPrivacy().FreeText // Without the source, no word is known to be public.
	}
	privacy.FreeText.HasPassword = p.hasPassword
	return privacy
}

// editedManifests returns the manifests of the objects that differ from the plan only because somebody has edited them.
func (p *Policy) editedManifests(s Sources) map[string]any {
	if !component.IsSuccessStatus(p.prior.Status) {
		return nil // After a failed or suspended apply, an object can be older than its digest.
	}

	manifests := map[string]any{}
	for _, want := range s.Wants {
		// The digest of an object with generated values says nothing about its content.
		isAsApplied := want.Nondeterministic == "" && p.prior.Private.ManifestDigests[want.Key] == s.Digests[want.Key]
		differs := p.prior.Objects[want.Key] != s.Objects[want.Key]
		if isAsApplied && differs && overview.ParseEntry(p.prior.Changes[want.Key]).Verb == overview.Drifted {
			manifests[want.Key] = want.Object.Object
		}
	}
	return manifests
}

// HasHelmValue reports whether a text contains a value of the Helm release that the plan takes over.
func (p *Policy) HasHelmValue(text string) bool { return p.helmValues.Finds(text) }

// TextSources returns where the elided texts of the prior state are found, and which secrets they must not keep.
func (p *Policy) TextSources(hashKey []byte) fields.TextSources {
	return fields.TextSources{
		Former:  p.prior.Private.LongTexts,
		Secrets: []*redact.Redactor{p.passwords.ofInputs, p.passwords.ofSecrets},
		Key:     hashKey,
	}
}

func keysOf(objects map[string]string) []string { return slices.Sorted(maps.Keys(objects)) }
