package refresh

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// noteSecrets keeps what looks like a secret in the live Secrets out of all messages of the run. It also returns
// a search for only these values, because a chart may repeat a password in a ConfigMap, for example.
func (r *refresher) noteSecrets(live observe.LiveObjects) *redact.Redactor {
	var texts []string
	// A value that only names one of the component's objects does not look like a secret.
	keys := slices.Collect(maps.Keys(r.in.Record.Keys()))
	for _, item := range r.in.Record.Inventory {
		// Messages must still be able to name the object, even if a secret equals its name.
		r.in.Access.Secrets.Allow(item.ID.Name, item.ID.Namespace)
		if obj := live[item.ID]; obj != nil {
			// SecretsIn returns nothing for other kinds than Secret.
			texts = append(texts, object.SecretsIn(obj, keys)...)
		}
	}

	// liveSecrets treats the values as guesses, because only then may [secretFields] hide single lines of a text
	// instead of all of it.
	liveSecrets := redact.New()
	liveSecrets.AddGuesses(texts)
	r.in.Access.Secrets.AddChoices(texts)

	// The component's own namespace and name are never hidden.
	for _, secrets := range []*redact.Redactor{liveSecrets, r.in.Access.Secrets} {
		secrets.Allow(r.in.Record.Namespace, r.in.Record.Name)
	}
	return liveSecrets
}

// secretFields returns the sorted JSON pointers to the unmasked fields of the state that contain a secret, by the key
// of the object. With them, a plan can hide the former value of such a field.
func secretFields(stateJSON map[string]string, secrets *redact.Redactor) map[string][]string {
	if secrets.Empty() {
		return nil
	}

	found := map[string][]string{}
	for key, text := range stateJSON {
		// An object that was never applied has no JSON, and no fields.
		content, _ := object.DecodeCanonical(text)
		for at, leaf := range jsonvalue.Leaves(content) {
			if !fields.IsMasked(leaf) && secrets.Finds(fmt.Sprint(leaf)) {
				found[key] = append(found[key], at.Pointer())

				// In a script or a configuration file, it can be enough to hide single lines. Each of them
				// gets a further pointer that ends in its index.
				for _, line := range secrets.GuessedLines(fmt.Sprint(leaf)) {
					found[key] = append(found[key], fmt.Sprintf("%s/%d", at.Pointer(), line))
				}
			}
		}
		slices.Sort(found[key])
	}
	return found
}
