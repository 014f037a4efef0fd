package preview

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// privacy says what the plan does not print of each object. A guessed secret hides only its own line of a text, unless
// the other lines can have a former secret that the plan does not know.
func (p Preview) privacy() display.PrivacyOf {
	if !p.knowsFormerSecrets() {
		return p.Component.Privacy
	}
	// Somebody may have typed any password into these objects.
	edited := map[string]bool{}
	for key, entry := range p.Baseline.Prior.Changes {
		verb := overview.ParseEntry(entry).Verb
		edited[key] = verb == overview.Drifted || verb == overview.Imported
		if edited[key] && p.Planned.Objects[key] == "" {
			// The plan can show its text under another key, as for a configMapGenerator.
			return p.Component.Privacy
		}
	}
	return func(key string) diff.Privacy {
		if edited[key] {
			return p.Component.Privacy(key)
		}
		return p.Component.PrivacyByLine(key)
	}
}

// knowsFormerSecrets reports whether the plan can search for the secrets with which the objects were applied. After a
// failed apply or in a takeover, the objects need not come from the values in the state.
func (p Preview) knowsFormerSecrets() bool {
	if p.Baseline.IsCreate() || !component.IsGood(p.Baseline.Prior.Status) {
		return false
	}
	for key := range p.Baseline.Prior.Objects {
		if strings.HasPrefix(key, object.SecretKind.Kind+"/") && !p.knowsFormerData(key) {
			return false
		}
	}
	return true
}

// knowsFormerData reports whether each value of a Secret either stays, or is recognised by its hash.
func (p Preview) knowsFormerData(key string) bool {
	if p.Planned.UnknownContent[key] {
		return false
	}
	prior, planned := p.Baseline.Prior, jsonvalue.Object(p.Planned.Objects[key])
	data, _ := jsonvalue.At(jsonvalue.Object(prior.Objects[key]), "data").(map[string]any)
	for name, mask := range data {
		stays := mask == jsonvalue.At(planned, "data", name)
		hash := prior.Private.MaskedValues[key]["/data/"+jsonvalue.Escape(name)].Hash
		if mask == fields.DriftedMask || !stays && !p.Component.Hidden.Own.Recognises(hash) {
			return false
		}
	}
	return true
}
