package redact

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Teams pass a whole file of secrets, which also has "username: shop". If the plan prints "shop" in the name of a
// Deployment anyway, hiding the word protects nothing, and makes images, hosts and messages unreadable.

// AddInputs is like [Redactor.Add] for the secret values of a component. A plain word under a key that suggests no
// secret is only redacted until [Redactor.AllowWordsOf] finds it in the name of an object.
func (r *Redactor) AddInputs(values any) { r.addInputs(values, asSecret) }

// AddInputChoices is like [Redactor.AddInputs], but otherwise treats the values as [Redactor.AddChoices] does.
func (r *Redactor) AddInputChoices(values any) { r.addInputs(values, asChoice) }

func (r *Redactor) addInputs(values any, as certainty) {
	credentials := Credentials(values)
	for at, leaf := range jsonvalue.Leaves(values) {
		text, _ := leaf.(string)
		if plainWord.MatchString(text) && isHarmlessPlace(at) && !slices.Contains(credentials, text) {
			// This is a word such as the user name "shop", which AllowWordsOf may exempt.
			r.addText(text, as, exemptIfInID)
		} else {
			r.add(leaf, as)
		}
	}
}

// isHarmlessPlace reports whether the keys above a value suggest no secret. That is true of "auth.username", but
// not of "passwords.admin".
func isHarmlessPlace(at jsonvalue.Path) bool {
	if len(at) == 0 {
		return false // A value without any key can be anything.
	}

	// The index of a list says nothing about an item, and neither does the key "value" in env.
	key := at[len(at)-1]
	hasOwnKey := !digitsOnly.MatchString(key) && key != "value"
	return hasOwnKey && !isSecretEntry(key) && !slices.ContainsFunc(at, IsCredential)
}

// AllowWordsOf exempts the plain words of [Redactor.AddInputs] that are words in the IDs of some objects, which every
// plan prints. A word stays redacted if it is sensitive for another reason, too.
func (r *Redactor) AllowWordsOf(ids []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.wordsInIDs == nil {
		r.wordsInIDs = map[string]bool{}
	}

	all := strings.Join(ids, "\n")
	for word := range r.inputWords {
		r.wordsInIDs[word] = r.wordsInIDs[word] || hasWord(all, word)
	}
}

// AllowedWords returns the words that [Redactor.AllowWordsOf] has exempted.
func (r *Redactor) AllowedWords() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.inputWords)), func(word string) bool {
		return !r.wordsInIDs[word]
	})
}

// CopyAllowingWordsOf is like [Redactor.AllowWordsOf], but exempts the words in a copy. It is for a rendering that is only
// tried out, whose objects the plan may never print. The redactor may be nil.
func (r *Redactor) CopyAllowingWordsOf(ids []string) *Redactor {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.inputWords) == 0 {
		return r // There is no word to exempt, so no copy is needed.
	}

	// The copy computes its own forms when it needs them.
	other := &Redactor{
		known:       maps.Clone(r.known),
		unprepared:  slices.Sorted(maps.Keys(r.known)),
		allowed:     maps.Clone(r.allowed),
		objectNames: maps.Clone(r.objectNames),
		guessed:     maps.Clone(r.guessed),
		dismissed:   maps.Clone(r.dismissed),
		inputWords:  maps.Clone(r.inputWords),
		forms:       map[[minLength]byte][]form{},
	}
	other.AllowWordsOf(ids)
	return other
}

// KeepNamesWhole makes [Redactor.Clean] and [Redactor.RedactOutsideNames] ignore a secret where it is a part of one of
// some longer names, which every plan prints. Beside the PVC postgresql-backups, "(sensitive)ql-backups" would give the
// password away, and name no object.
//
// The secret stays masked everywhere else. Pass no name that may derive from a secret.
func (r *Redactor) KeepNamesWhole(names ...string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.objectNames == nil {
		r.objectNames = map[string]bool{}
	}
	for _, name := range names {
		r.objectNames[name] = true
	}
}

// isInsideName reports whether a text has one of the longer names of [Redactor.KeepNamesWhole] around a match.
func (r *Redactor) isInsideName(text string, match span) bool {
	for name := range r.objectNames {
		if len(name) <= match.end-match.start {
			continue
		}

		// Wherever the name is within these bounds, it covers the match.
		from := max(0, match.end-len(name))
		to := min(len(text), match.start+len(name))
		if strings.Contains(text[from:to], name) {
			return true
		}
	}
	return false
}
