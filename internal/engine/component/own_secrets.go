package component

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// OwnSecrets finds the values of the component's own Secrets in other texts, such as a password that a ConfigMap
// repeats. It covers the values before and after an apply. A plan only knows the values that it renders, while the
// refresh has read the live Secrets.
type OwnSecrets struct {
	// Texts finds the secrets whose values the plan knows.
	Texts *redact.Redactor
	// Blocks finds the values of several lines, of which Texts knows only parts. It hides nothing by itself, but keeps a
	// text with a secret hidden as a whole.
	Blocks redact.Redactor
	// Fields are the texts of the fields in which the refresh has found a secret.
	Fields map[string]bool
	// Lines are the lines of these texts in which it has found one. A text has none if they are unknown.
	Lines map[string][]string
	// Recognised holds the keyed hashes of the former values that the plan has found in other objects.
	Recognised map[string]bool
}

// Finds reports whether a text contains a secret. o is nil for a component without such secrets.
func (o *OwnSecrets) Finds(text string) bool {
	return o != nil && (o.Fields[text] || o.Texts.Finds(text))
}

// Recognises reports whether the plan knows the former value of a Secret's key, of which the state has only a keyed
// hash.
func (o *OwnSecrets) Recognises(hash string) bool { return o != nil && o.Recognised[hash] }

// hidesWhole reports whether a plan must hide all of a text, because it is not enough to mask the lines with a
// secret.
func (o *OwnSecrets) hidesWhole(text string) bool {
	if o == nil {
		return false
	}

	// The refresh may have found a secret that the plan does not know, such as a former password. The plan can only
	// mask by line if it finds a secret in each line in which the refresh has.
	lines := o.Lines[text]
	isMissed := func(line string) bool { return !o.Texts.Finds(line) }
	findsEachLine := len(lines) > 0 && !slices.ContainsFunc(lines, isMissed)
	onlyRefreshKnows := o.Fields[text] && !findsEachLine

	// Single lines are also not enough if the text repeats a value of several lines, or if a secret spans lines. They
	// are only enough for guessed secrets, which the user has not declared as sensitive.
	return onlyRefreshKnows || o.Blocks.Finds(text) || !o.Texts.FindsOnlyGuessedLines(text)
}
