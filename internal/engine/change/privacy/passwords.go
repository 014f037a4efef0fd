package privacy

import (
	"encoding/base64"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// passwords are the texts that are not printed although their words are public, or their form is ordinary.
type passwords struct {
	// ofInputs finds those among the arguments; nil for none. ofSecrets finds inSecrets.
	ofInputs, ofSecrets *redact.Redactor
	// inSecrets is what looks like a password in the rendered Secrets, or has just left one.
	inSecrets []string
	// former are the texts in the state's objects that repeat a password of an applied or live Secret.
	former map[string]bool
	// variables finds what the Secrets have instead of a password, such as ${PASSWORD}. It is nil unless somebody may
	// have typed the password in its place.
	variables *redact.Redactor
}

func passwordsOf(s Sources, prior record.Prior) passwords {
	// The plan prints all names anyway, and a Secret or a secret input often repeats them.
	names := keysOf(s.Objects)
	p := passwords{
		ofInputs:  s.Component.Hidden.Passwords.CopyAllowingWordsOf(names),
		ofSecrets: redact.New(),
		former:    fields.TextsAt(prior.Objects, prior.Private.SecretFields),
	}
	p.ofSecrets.Allow(s.Component.Namespace, s.Component.Name)

	var variables []string
	for _, want := range slices.Concat(s.Wants, s.Hooks) {
		if want.ID.GroupKind() != object.SecretKind {
			continue
		}

		// A write-only value can differ when Terraform plans again. What derives from it has a mask anyway.
		data := object.DataOf(want.Object)
		maps.DeleteFunc(data, func(key string, _ []byte) bool {
			return want.Secrets.IsWriteOnly("/data") || want.Secrets.IsWriteOnly("/data/"+jsonvalue.Escape(key))
		})

		p.inSecrets = append(p.inSecrets, redact.GuessInSecretData(data, names)...)
		for _, value := range data {
			if text := strings.TrimSpace(string(value)); redact.IsVariable(text) {
				variables = append(variables, text)
			}
		}
	}
	p.inSecrets = append(p.inSecrets, movedPasswords(s, prior, names)...)
	p.ofSecrets.AddGuesses(p.inSecrets)
	if mayBeEdited(prior) {
		p.variables = redact.New(variables)
	}
	return p
}

// movedPasswords returns the passwords of the applied Secrets that a changing object gets as a whole value. Their form
// may be that of an ordinary word, and private state has only their keyed hashes.
func movedPasswords(s Sources, prior record.Prior, names []string) (found []string) {
	dataKeys := map[string][]string{}
	for key, values := range prior.Private.MaskedValues {
		for pointer, value := range values {
			if dataKey, isData := strings.CutPrefix(pointer, "/data/"); isData && strings.HasPrefix(key, "Secret/") {
				dataKeys[value.Hash] = append(dataKeys[value.Hash], jsonvalue.Unescape(dataKey))
			}
		}
	}
	if len(dataKeys) == 0 || s.Baseline.Record == nil {
		return nil // Only the record has the key of the hashes.
	}

	for _, want := range s.Wants {
		if prior.Objects[want.Key] == s.Objects[want.Key] || want.ID.GroupKind() == object.CRDKind {
			continue
		}
		for _, text := range jsonvalue.Texts(jsonvalue.Object(s.Objects[want.Key])) {
			hash := object.KeyedHash(s.Baseline.Record.Key, object.LeafText(base64.StdEncoding.EncodeToString([]byte(text))))
			for _, dataKey := range dataKeys[hash] {
				found = append(found, redact.GuessInSecretData(map[string][]byte{dataKey: []byte(text)}, names)...)
			}
		}
	}
	return found
}

// mayBeEdited reports whether a plan can compare manifests with objects that people have written. A create can adopt them,
// and after a failed apply, no entry need tell of drift.
func mayBeEdited(prior record.Prior) bool {
	for _, entry := range prior.Changes {
		if verb := overview.ParseEntry(entry).Verb; verb == overview.Drifted || verb == overview.Imported {
			return true
		}
	}
	return !component.IsSuccessStatus(prior.Status)
}

// hasPassword reports whether a text contains any of the passwords.
func (p *Policy) hasPassword(text string) bool {
	return p.RepeatsSecret(text) || p.passwords.ofInputs.Finds(text)
}

// RepeatsSecret reports whether a text contains a password of the component's Secrets, before or after the apply.
func (p *Policy) RepeatsSecret(text string) bool {
	return p.passwords.former[text] || p.passwords.ofSecrets.Finds(text) || p.passwords.variables.Finds(text)
}

// FieldsToStore returns the fields of some objects that repeat a password of the component's Secrets. The next plan
// cannot find them, because it has only the new Secrets.
func (p *Policy) FieldsToStore(objects map[string]string) map[string][]string {
	return fields.WithPasswords(objects, p.passwords.ofSecrets, p.passwords.former)
}

// HasSecret reports whether a text contains a password, a variable in the place of one, or a value of a Helm release.
func (p *Policy) HasSecret(text string) bool {
	return p.hasPassword(text) || p.HasHelmValue(text)
}
