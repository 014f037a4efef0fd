package redact

import (
	"regexp"
	"strings"
	"sync"
)

// Redacted replaces sensitive values.
const Redacted = "(sensitive)"

// ReleaseValue begins the placeholder that the state has instead of a value of a Helm release.
const ReleaseValue = "(Helm value "

// Redactor removes sensitive values from texts. It finds them in every form in which templates,
// parsers, servers and programs usually print them; see [formsOf]. It is safe for concurrent use.
// The zero value knows no sensitive value.
type Redactor struct {
	mu sync.Mutex
	// known are the sensitive texts. The value says whether a text may be a mere choice; see
	// [Redactor.AddChoices].
	known map[string]bool
	// fresh are the known texts whose forms are not computed yet.
	fresh []string
	// public are names that are never redacted.
	public map[string]bool
	// guessed are the known texts that only [Redactor.AddGuesses] has added. dismissed are wrong guesses.
	guessed, dismissed map[string]bool
	// names are the known texts that are nothing but plain words among the inputs. printed are those that are
	// words in the names of objects; see [Redactor.AddInputs].
	names, printed map[string]bool
	// forms are the forms of the known texts, by how they begin.
	forms map[[shortest]byte][]form
}

// New returns a Redactor that treats the leaves of the given values as sensitive.
func New(values ...any) *Redactor {
	r := &Redactor{}
	for _, value := range values {
		r.Add(value)
	}
	return r
}

// Add makes all leaves of a value sensitive.
func (r *Redactor) Add(value any) { r.add(value, asSecret) }

// AddChoices is like [Redactor.Add], for values that may be a mere choice such as "postgres". A
// plain word is then redacted only where it stands alone.
func (r *Redactor) AddChoices(value any) { r.add(value, asChoice) }

// AddGuesses is like [Redactor.AddChoices], for values that only look secret; see [Credentials].
func (r *Redactor) AddGuesses(value any) { r.add(value, asGuess) }

// wordsOfName matches names such as "oauth2-proxy", "k8s.login" or "clientSecret", but hardly a random text.
var wordsOfName = regexp.MustCompile(`^(([a-z]*([A-Z][a-z]{2,})*|[A-Z]*)(\d{1,4}[a-z]*)?([-_.]|$))+$`)

// Dismiss takes back earlier and later guesses of some names. A text stays redacted if it is sensitive for
// another reason, or does not look like a name. Users do paste a token where a chart expects the name of its Secret.
func (r *Redactor) Dismiss(texts ...string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.dismissed == nil {
		r.dismissed = map[string]bool{}
	}
	for _, text := range texts {
		r.dismissed[text] = wordsOfName.MatchString(text)
	}
}

// certainty says how sure it is that a text is sensitive.
type certainty int

const (
	asSecret certainty = iota
	asChoice
	asGuess
)

func (r *Redactor) add(value any, as certainty) {
	switch v := value.(type) {
	case map[string]any:
		for _, item := range v {
			r.add(item, as)
		}
	case []any:
		for _, item := range v {
			r.add(item, as)
		}
	case []string:
		for _, item := range v {
			r.add(item, as)
		}
	case nil, bool:
	default:
		r.addText(textOf(v), as, isNoName)
	}
}

// plainWord matches texts that may be a choice or a name.
var plainWord = regexp.MustCompile(`^[A-Za-z]+([-_.][A-Za-z]+)*$`)

// nameness says whether [Redactor.AllowWordsOf] can exempt a text.
type nameness int

const (
	isNoName nameness = iota
	mayBeName
)

func (r *Redactor) addText(text string, as certainty, name nameness) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if as != asGuess {
		delete(r.guessed, text)
	}
	if name == isNoName {
		delete(r.names, text)
	}
	if _, known := r.known[text]; known || len(strings.TrimSpace(text)) < shortest || isCommon(text) {
		return
	}
	if r.known == nil {
		r.known = map[string]bool{}
		r.guessed = map[string]bool{}
		r.names = map[string]bool{}
		r.forms = map[[shortest]byte][]form{}
	}
	if name == mayBeName {
		r.names[text] = true
	}
	mayBeChoice := as != asSecret && plainWord.MatchString(text)
	r.known[text] = mayBeChoice
	r.guessed[text] = as == asGuess
	r.fresh = append(r.fresh, text)
}

// Allow exempts names that every message prints, such as those of objects. Otherwise a sensitive
// value that happens to equal a name would make all messages unreadable.
func (r *Redactor) Allow(names ...string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.public == nil {
		r.public = map[string]bool{}
	}
	for _, name := range names {
		r.public[name] = true
	}
}

// Clean returns a text from outside in a form that is safe to print: without control characters and
// without sensitive values, even those whose characters are spaced out. It also hides the passwords of URLs and private keys.
func (r *Redactor) Clean(text string) string {
	return withoutUndeclared(r.redactSpaced(r.Redact(printable(text))))
}

// Redact returns a text without the sensitive values that are known so far.
func (r *Redactor) Redact(text string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.prepare()
	var out strings.Builder
	written := 0
	for at := 0; at < len(text); {
		start, end := r.match(text, at, written)
		if end == 0 {
			at++
			continue
		}
		if start > written || written == 0 {
			out.WriteString(text[written:start])
			out.WriteString(Redacted)
		}
		at = end
		written = end
	}
	if written == 0 {
		return text
	}
	out.WriteString(text[written:])
	return out.String()
}

// Empty reports whether no sensitive value is known.
func (r *Redactor) Empty() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.known) == 0
}

// Finds reports whether [Redactor.Redact] changes a text.
func (r *Redactor) Finds(text string) bool { return r.Redact(text) != text }

// match returns the longest sensitive text at an offset. The match may begin earlier if the text
// around it belongs to it, but not before limit. end is 0 if there is no match.
func (r *Redactor) match(text string, at, limit int) (start, end int) {
	if len(r.forms) == 0 || at+shortest > len(text) {
		return 0, 0
	}
	for _, f := range r.formsAt(text, at) {
		if r.isExempt(f) {
			continue
		}
		if from, to := f.in(text, at, limit); to > end {
			start = from
			end = to
		}
	}
	return start, end
}

// formsAt returns the forms that begin like a text at an offset. The text must have enough bytes left for a key.
func (r *Redactor) formsAt(text string, at int) []form {
	return r.forms[[shortest]byte([]byte(text[at:at+shortest]))]
}

// isExempt reports whether a form is printed although it is known.
func (r *Redactor) isExempt(f form) bool {
	isWrongGuess := r.guessed[f.of] && r.dismissed[f.of]
	isPrintedName := r.names[f.of] && r.printed[f.of]
	return r.public[f.text] || isWrongGuess || isPrintedName
}

// redactSpaced redacts sensitive values whose characters are separated by others, such as "s e c r
// e t".
func (r *Redactor) redactSpaced(text string) string {
	var out strings.Builder
	written := 0
	for _, found := range spacedIn(text) {
		if found.start >= written && r.holdsAnywhere(found.letters) {
			out.WriteString(text[written:found.start] + Redacted)
			written = found.end
		}
	}
	return out.String() + text[written:]
}

// holdsAnywhere is like [Redactor.Holds], for a text whose word boundaries are lost.
func (r *Redactor) holdsAnywhere(text string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.prepare()
	for at := 0; at+shortest <= len(text); at++ {
		for _, f := range r.formsAt(text, at) {
			if strings.HasPrefix(text[at:], f.text) {
				return true
			}
		}
	}
	return false
}

// Holds reports whether a text is or contains a sensitive value. Short values count only if they
// are the whole text.
func (r *Redactor) Holds(text string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.prepare()
	return r.holds(text, true)
}

// HoldsPart is like [Redactor.Holds] but ignores short values: a text such as "name" is also the
// key of much that is not sensitive.
func (r *Redactor) HoldsPart(text string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.prepare()
	return r.holds(text, false)
}

func (r *Redactor) holds(text string, short bool) bool {
	for at := 0; len(r.forms) > 0 && at+shortest <= len(text); at++ {
		for _, f := range r.formsAt(text, at) {
			if _, end := f.in(text, at, 0); end == 0 {
				continue
			}
			if !f.word || (short && f.text == text) {
				return true
			}
		}
	}
	return false
}

// prepare computes the forms of the texts that were added since the last call. It runs late because
// most components never print a message that needs them.
func (r *Redactor) prepare() {
	for _, text := range r.fresh {
		for _, f := range formsOf(text) {
			f.of = text
			mayBeChoice := r.known[text]
			f.word = f.word || (mayBeChoice && !f.run)
			start := [shortest]byte([]byte(f.text))
			r.forms[start] = append(r.forms[start], f)
		}
	}
	r.fresh = nil
}

// Lengths of sensitive texts, in bytes.
const (
	// shortest is the length from which a text counts as sensitive. Shorter ones,
	// such as "1" or "yes", would blank out half of a message and give nothing away.
	shortest = 4
	// partLength is the length from which a text is found inside of a longer word.
	partLength = 8
	// certain is how much of a long text must be there for a match, since messages
	// are cut.
	certain = 32
)
