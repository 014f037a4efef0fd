package redact

import (
	"iter"
	"regexp"
	"strings"
)

// HashedNames are the names of Secrets from kustomize's secretGenerator. Each ends in a plain hash of the Secret's data,
// with which a reader could test guesses at a password. So plans print "login-*" instead.
type HashedNames map[string]bool

var (
	// hashedKey matches the key of such a Secret. The hash has ten characters of kustomize's alphabet.
	hashedKey = regexp.MustCompile(`^Secret/(?:[^/]+/)?([^/]+-[2456789bcdfghkmt]{10})$`)
	// nameOrCommand matches a name with a hash, or a command up to the end of its line.
	nameOrCommand = regexp.MustCompile(`kubectl [a-z-]+ .*|[a-z0-9.-]+-[2456789bcdfghkmt]{10}\b`)
)

// IsHashedSecret reports whether the key of an object is that of a Secret with such a name.
func IsHashedSecret(key string) bool { return hashedKey.MatchString(key) }

// Add notes the Secrets with a hash among the keys of some objects.
func (h HashedNames) Add(keys iter.Seq[string]) {
	for key := range keys {
		if !strings.HasPrefix(key, "Secret/") {
			continue
		}
		if match := hashedKey.FindStringSubmatch(key); match != nil {
			h[match[1]] = true
		}
	}
}

// Hide replaces the hashes in a text by a star. A command stays whole, because it would not work otherwise.
func (h HashedNames) Hide(text string) string {
	if len(h) == 0 {
		return text
	}

	const hashLength = 10
	text = nameOrCommand.ReplaceAllStringFunc(text, func(found string) string {
		for name := range h {
			if strings.HasSuffix(found, name) && !strings.HasPrefix(found, "kubectl ") {
				return found[:len(found)-hashLength] + "*"
			}
		}
		return found
	})

	// A reference that follows its Secret would seem to stay the same.
	for name := range h {
		starred := `"` + name[:len(name)-hashLength] + `*"`
		text = strings.ReplaceAll(text, starred+" -> "+starred, starred+" gets another hash")
	}
	return text
}

// HideHashes makes [Redactor.Clean] and [Redactor.RedactOutsideNames] hide the [HashedNames] among some keys.
func (r *Redactor) HideHashes(keys iter.Seq[string]) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.hashedNames == nil {
		r.hashedNames = HashedNames{}
	}
	r.hashedNames.Add(keys)
}

func (r *Redactor) withoutHashes(text string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.hashedNames.Hide(text)
}
