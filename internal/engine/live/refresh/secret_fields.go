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

// noteSecrets keeps what looks like a secret in the live Secrets out of all messages, and returns a search for it.
func (r *refresher) noteSecrets(live observe.LiveObjects) *redact.Redactor {
	var texts []string
	keys := slices.Collect(maps.Keys(r.in.Record.Keys()))
	for _, item := range r.in.Record.Inventory {
		r.in.Access.Secrets.Allow(item.ID.Name, item.ID.Namespace)
		if obj := live[item.ID]; obj != nil {
			texts = append(texts, object.SecretsIn(obj, keys)...)
		}
	}
	own := redact.New()
	own.AddGuesses(texts)
	r.in.Access.Secrets.AddChoices(texts)
	for _, secrets := range []*redact.Redactor{own, r.in.Access.Secrets} {
		secrets.Allow(r.in.Record.Namespace, r.in.Record.Name)
	}
	return own
}

// secretFields returns the sorted JSON pointers to the fields and lines that contain a secret, by the key of the object.
func secretFields(stateJSON map[string]string, secrets *redact.Redactor) map[string][]string {
	if secrets.Empty() {
		return nil
	}
	found := map[string][]string{}
	for key, text := range stateJSON {
		// An object that was never applied has no text, and no fields.
		content, _ := object.DecodeCanonical(text)
		for at, leaf := range jsonvalue.Leaves(content) {
			if !fields.IsMasked(leaf) && secrets.Finds(fmt.Sprint(leaf)) {
				found[key] = append(found[key], at.Pointer())
				for _, line := range secrets.GuessedLines(fmt.Sprint(leaf)) {
					found[key] = append(found[key], fmt.Sprintf("%s/%d", at.Pointer(), line))
				}
			}
		}
		slices.Sort(found[key])
	}
	return found
}
