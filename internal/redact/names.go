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
			r.addText(text, as, mayBeName)
		} else {
			r.add(leaf, as)
		}
	}
}

// isHarmlessPlace reports whether the keys above a value suggest no secret, as "auth.username" does, but not
// "passwords.admin". Without a key of its own, as in a list, a value can be anything.
func isHarmlessPlace(at jsonvalue.Path) bool {
	if len(at) == 0 {
		return false
	}
	key := at[len(at)-1]
	isTellingKey := !number.MatchString(key) && key != "value"
	return isTellingKey && !isSecretEntry(key) && !slices.ContainsFunc(at, IsCredential)
}

// AllowWordsOf exempts the plain words of [Redactor.AddInputs] that are words in the IDs of some objects, which every
// plan prints. A word stays redacted if it is sensitive for another reason, too.
func (r *Redactor) AllowWordsOf(ids []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.printed == nil {
		r.printed = map[string]bool{}
	}
	all := strings.Join(ids, "\n")
	for word := range r.names {
		r.printed[word] = r.printed[word] || hasWord(all, word)
	}
}

// AllowedWords returns the words that [Redactor.AllowWordsOf] has exempted.
func (r *Redactor) AllowedWords() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.names)), func(word string) bool { return !r.printed[word] })
}

// WithoutWordsOf is like [Redactor.AllowWordsOf], but leaves the redactor as it is, which may be nil. A trial
// rendering can have objects that the plan does not print.
func (r *Redactor) WithoutWordsOf(ids []string) *Redactor {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.names) == 0 {
		return r
	}
	other := &Redactor{
		known:     maps.Clone(r.known),
		fresh:     slices.Sorted(maps.Keys(r.known)),
		public:    maps.Clone(r.public),
		guessed:   maps.Clone(r.guessed),
		dismissed: maps.Clone(r.dismissed),
		names:     maps.Clone(r.names),
		forms:     map[[shortest]byte][]form{},
	}
	other.AllowWordsOf(ids)
	return other
}
