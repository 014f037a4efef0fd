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
	mayBeEdited := p.editedObjects()
	byLine := p.knowsFormerSecrets()
	// A variable such as ${PASSWORD} is no secret. It only hides a field in which somebody may have replaced it.
	unedited := p.Component
	unedited.Hidden.Variables = nil

	return func(key string) diff.Privacy {
		switch {
		case mayBeEdited(key):
			// This comes first, because any line of an edited object can have a password that the plan does not know.
			return p.Component.Privacy(key)
		case byLine:
			return unedited.PrivacyByLine(key)
		}
		return unedited.Privacy(key)
	}
}

// editedObjects returns a test for the prior objects into which somebody may have typed any password. These are the
// drifted and imported ones. After a failed apply or in a takeover, all count, because the state's objects need not
// come from the state's values.
func (p Preview) editedObjects() func(key string) bool {
	prior := p.Baseline.Prior
	if prior == nil {
		return func(string) bool { return false } // A create has no prior objects.
	}

	allEdited := !component.IsSuccessStatus(prior.Status)
	edited := map[string]bool{}
	for key, entry := range prior.Changes {
		verb := overview.ParseEntry(entry).Verb
		edited[key] = verb == overview.Drifted || verb == overview.Imported
		if edited[key] && p.Planned.Objects[key] == "" {
			allEdited = true // The plan can show its text under another key, as for a configMapGenerator.
		}
	}
	return func(key string) bool { return allEdited || edited[key] }
}

// knowsFormerSecrets reports whether the plan can search for the data with which the Secrets were applied. Otherwise,
// a line that it prints may have an old password.
func (p Preview) knowsFormerSecrets() bool {
	if p.Baseline.IsCreate() {
		// Without a prior state, the plan has no hashes of former values.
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
		return false // Only the apply can tell which values stay.
	}

	prior := p.Baseline.Prior
	planned := jsonvalue.Object(p.Planned.Objects[key])
	data, _ := jsonvalue.At(jsonvalue.Object(prior.Objects[key]), "data").(map[string]any)
	for name, mask := range data {
		// A mask has a version, which grows when the value changes.
		stays := mask == jsonvalue.At(planned, "data", name)
		hash := prior.Private.MaskedValues[key]["/data/"+jsonvalue.Escape(name)].Hash
		// The hash is that of the applied value, so it says nothing about one that was changed outside Terraform.
		if mask == fields.DriftedMask || (!stays && !p.Component.Hidden.Own.Recognises(hash)) {
			return false
		}
	}
	return true
}
