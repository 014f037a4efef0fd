package refresh

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// noteSecrets keeps what looks like a secret in the live Secrets out of all messages of the run, and out of the
// public words. It also returns a search for only these values, because a chart may repeat them.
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

	// An earlier release may have stored the words of these passwords as public ones.
	public := redact.Vocabulary{}
	public.Add(r.in.Prior.Private.PublicWords)
	public.Remove(texts...)
	r.result.PublicWords = public.String()

	liveSecrets := redact.New()
	liveSecrets.AddGuesses(texts)
	r.in.Access.Secrets.AddChoices(texts)

	// The component's own namespace and name are never hidden.
	for _, secrets := range []*redact.Redactor{liveSecrets, r.in.Access.Secrets} {
		secrets.Allow(r.in.Record.Namespace, r.in.Record.Name)
	}
	return liveSecrets
}
