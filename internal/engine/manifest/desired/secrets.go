package desired

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// noteSecrets tells the redactor of messages about the values that the plan masks. Programs may log such values,
// and the API server may quote them.
func noteSecrets(s *session.Access, rendered *Rendered) {
	wants := slices.Concat(rendered.Wants, rendered.Awaited)
	for _, hook := range rendered.Hooks {
		wants = append(wants, hook.Want)
	}

	// Every plan prints the names of the objects, so redacting the words in them would hide nothing.
	names := make([]string, len(wants))
	for i, want := range wants {
		names[i] = want.Key
	}
	s.Secrets.AllowWordsOf(names)

	// masked are the JSON pointers to each object's masked fields, and hidden the texts in such fields.
	masked := map[*component.Want][]string{}
	hidden := map[string]bool{}
	for _, want := range wants {
		s.Secrets.Allow(want.ID.Name, want.ID.Namespace)
		// The redactor guesses that a value under a key such as "passwordSecret" is secret. That guess is wrong if the
		// value is the name of a Secret that a pod uses.
		s.Secrets.DismissGuesses(object.SecretReferences(want.Object)...)
		// What looks like a secret in a Secret's data is redacted even if the plan shows it elsewhere.
		s.Secrets.AddChoices(object.SecretsIn(want.Object, names))

		for _, text := range derivedData(want) {
			hidden[text] = true
		}
		masked[want] = fields.PointersToMask(want.Object, want.Secrets)
		for _, pointer := range masked[want] {
			value, _ := jsonvalue.ValueAt(want.Object.Object, pointer)
			for _, text := range jsonvalue.Texts(value) {
				hidden[text] = true
			}
		}
	}

	// A text is no secret if the plan shows it in an unmasked field, or in the name of an object.
	for _, want := range wants {
		for at, text := range jsonvalue.Texts(want.Object.Object) {
			if hidden[text] && !fields.IsWithin(at.Pointer(), masked[want]) {
				delete(hidden, text)
			}
		}
	}
	for _, word := range s.Secrets.AllowedWords() {
		delete(hidden, word)
	}

	s.Secrets.AddChoices(slices.Collect(maps.Keys(hidden)))
}

// noteNames keeps masks out of the names of the rendered objects in messages. Call it only for a rendering without
// errors, because a name that derives from a secret is one of them.
func noteNames(s *session.Access, rendered *Rendered) {
	for _, want := range slices.Concat(rendered.Wants, rendered.Awaited) {
		s.Secrets.KeepNamesWhole(want.ID.Name, want.ID.Namespace)
	}
	for _, hook := range rendered.Hooks {
		s.Secrets.KeepNamesWhole(hook.ID.Name, hook.ID.Namespace)
	}
}

// derivedData returns the decoded values of a Secret that derive from secret inputs, whatever they look like. It leaves
// out values with several lines, such as a configuration file, because the inputs in them are redacted on their own.
func derivedData(want *component.Want) []string {
	if want.ID.GroupKind() != object.SecretKind {
		return nil
	}

	var texts []string
	derived := slices.Collect(maps.Keys(want.Secrets))
	for key, value := range object.DataOf(want.Object) {
		text := strings.TrimSpace(string(value))
		if fields.IsWithin("/data/"+jsonvalue.Escape(key), derived) && !strings.Contains(text, "\n") {
			texts = append(texts, text)
		}
	}
	return texts
}

// noteGenerated makes sure that no message contains a generated value. It leaves out one that is a part of an
// object's name, such as the random suffix of a Job, because messages must be able to name the object.
func noteGenerated(s *session.Access, rendered *Rendered) {
	texts := generated.Texts(rendered.Generated)
	s.Secrets.AddChoices(slices.DeleteFunc(texts, func(text string) bool {
		return slices.ContainsFunc(rendered.Wants, func(want *component.Want) bool {
			return strings.Contains(want.ID.Name, strings.ToLower(text))
		})
	}))
}
