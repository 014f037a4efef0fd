package preview

import (
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// OwnSecrets returns the search for the secrets in the component's own Secrets, before and after the apply. It
// is nil if there are none. It uses no live object, because the attribute "details" depends on it.
func (p Preview) OwnSecrets() *component.OwnSecrets {
	own := &component.OwnSecrets{Texts: redact.New(), Fields: map[string]bool{}, Lines: map[string][]string{}}
	// The plan prints the names of the component and its objects anyway, and a Secret often repeats them.
	own.Texts.Allow(p.Component.Namespace, p.Component.Name)
	names := p.Planned.Keys()
	// In an adopted or edited object, somebody may have typed the password in the place of its variable.
	hidesVariables := p.Baseline.Prior == nil || slices.ContainsFunc(names, p.editedObjects())

	for _, want := range p.secrets() {
		data := object.DataOf(want.Object)
		// A write-only value can differ when Terraform plans again. What derives from it has a mask anyway.
		maps.DeleteFunc(data, func(key string, _ []byte) bool {
			return want.Secrets.IsWriteOnly("/data") || want.Secrets.IsWriteOnly("/data/"+jsonvalue.Escape(key))
		})

		own.Texts.AddGuesses(redact.GuessInSecretData(data, names))
		for _, value := range data {
			text := string(value)
			if strings.Contains(strings.TrimSpace(text), "\n") {
				// A text that repeats a part of this value is hidden as a whole, and not line by line.
				own.Blocks.AddChoices(text)
			} else if hidesVariables && redact.IsVariable(strings.TrimSpace(text)) {
				own.Texts.AddGuesses(strings.TrimSpace(text))
			}
		}
	}

	if prior := p.Baseline.Prior; prior != nil {
		former, recognised := p.withKnownFields().formerSecrets()
		own.Texts.AddGuesses(former)
		own.Recognised = recognised

		// The refresh has read the live Secrets, and noted which fields of the state repeat their values. A field
		// that is masked anyway needs no more hiding.
		for key, pointers := range prior.Private.SecretFields {
			content, _ := object.DecodeCanonical(prior.Objects[key])
			for _, pointer := range pointers {
				if value, exists := jsonvalue.ValueAt(content, pointer); exists && !fields.IsMasked(value) {
					text := fmt.Sprint(value)
					own.Fields[text] = true
					own.Lines[text] = secretLinesOf(text, pointer, pointers)
				}
			}
		}
	}

	if own.Texts.Empty() && len(own.Fields) == 0 {
		return nil
	}
	return own
}

// secretLinesOf returns the lines of a text in which the refresh has found a secret. field is the pointer to the
// text. Each such line has its own pointer, which ends in its index, as in /data/run.sh/3.
func secretLinesOf(text, field string, pointers []string) (lines []string) {
	for i, line := range strings.Split(text, "\n") {
		if slices.Contains(pointers, fmt.Sprintf("%s/%d", field, i)) {
			lines = append(lines, line)
		}
	}
	return lines
}

// secrets returns the Secrets among the rendered objects and hooks.
func (p Preview) secrets() []*component.Want {
	wants := slices.Clone(p.Desired.Rendered.Wants)
	for _, hook := range p.Desired.Rendered.Hooks {
		wants = append(wants, hook.Want)
	}
	return slices.DeleteFunc(wants, func(want *component.Want) bool { return want.ID.GroupKind() != object.SecretKind })
}

// formerSecrets returns the secrets of the last apply that occur in changing objects, and the keyed hashes by which
// it has recognised them. So it needs no refresh, and also finds a value that moves from a Secret to another object.
func (p Preview) formerSecrets() (found []string, hashes map[string]bool) {
	prior := p.Baseline.Prior
	dataKeys := p.formerDataKeys()
	if len(dataKeys) == 0 {
		return nil, nil // There is no hash by which a former secret could be recognised.
	}

	// A hash cannot be searched for. So this collects each text that may be a secret, from both sides of the objects
	// that differ.
	candidates := map[string]bool{}
	long := p.changedLongTexts()
	bothWays := [][2]map[string]string{{prior.Objects, p.Planned.Objects}, {p.Planned.Objects, prior.Objects}}
	for _, sides := range bothWays {
		for key, text := range sides[0] {
			otherText := sides[1][key]
			// The planned side of an unknown object can differ when Terraform plans again. Its prior side cannot.
			unknown := p.Planned.UnknownContent[key] && text != prior.Objects[key]
			if text == otherText || unknown {
				continue
			}

			content, _ := object.DecodeCanonical(text)
			for _, leaf := range jsonvalue.Texts(content) {
				// The leaf is the size and digest of a long text. If that changes, the plan prints lines of the text
				// itself.
				if long[leaf] != "" && !strings.Contains(otherText, leaf) {
					leaf = long[leaf]
				}
				for _, candidate := range redact.PossibleSecretValues(leaf) {
					candidates[candidate] = true
				}
			}
		}
	}

	hashes = map[string]bool{}
	names := slices.Collect(maps.Keys(prior.Objects))
	for candidate := range candidates {
		// The stored hashes are those of a Secret's data, which is in base64.
		encoded := base64.StdEncoding.EncodeToString([]byte(candidate))
		hash := object.KeyedHash(p.Baseline.Record.Key, object.LeafText(encoded))
		for _, key := range dataKeys[hash] {
			hashes[hash] = true
			// Not each value of a Secret is secret. A user name, for example, stays visible.
			found = append(found, redact.GuessInSecretData(map[string][]byte{key: []byte(candidate)}, names)...)
		}
	}
	return found, hashes
}

// formerDataKeys returns the keys in the data of the Secrets that were applied last, by the hashes of their values.
func (p Preview) formerDataKeys() map[string][]string {
	if p.Baseline.Record == nil {
		return nil // Only the record has the key of the hashes.
	}

	keys := map[string][]string{}
	for id, leaves := range p.Baseline.Prior.Private.MaskedValues {
		isSecret := strings.HasPrefix(id, object.SecretKind.Kind+"/")
		for pointer, leaf := range leaves {
			key, isData := strings.CutPrefix(pointer, "/data/")
			if isSecret && isData && leaf.Hash != "" {
				keys[leaf.Hash] = append(keys[leaf.Hash], jsonvalue.Unescape(key))
			}
		}
	}
	return keys
}
