package component

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// OwnSecrets finds what looks like a secret in the component's own Secrets, before and after an apply.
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

// Finds reports whether a text contains a secret. With nil, none does.
func (o *OwnSecrets) Finds(text string) bool {
	return o != nil && (o.Fields[text] || o.Texts.Finds(text))
}

// Recognises reports whether the plan knows the former value with a keyed hash.
func (o *OwnSecrets) Recognises(hash string) bool { return o != nil && o.Recognised[hash] }

// hidesWhole reports whether a text has a secret that spans lines, or whose line only the refresh has known.
func (o *OwnSecrets) hidesWhole(text string) bool {
	if o == nil {
		return false
	}
	lines := o.Lines[text]
	isMissed := func(line string) bool { return !o.Texts.Finds(line) }
	findsEachLine := len(lines) > 0 && !slices.ContainsFunc(lines, isMissed)
	onlyRefreshKnows := o.Fields[text] && !findsEachLine
	return onlyRefreshKnows || o.Blocks.Finds(text) || !o.Texts.FindsOnlyGuessedLines(text)
}
