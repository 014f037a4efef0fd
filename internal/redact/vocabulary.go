package redact

import (
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Vocabulary is a set of words. A word is a run of letters and digits, and its case does not count.
type Vocabulary map[string]bool

// variableStart begins a variable of post_build in a manifest. A [Vocabulary] has each variable with this prefix.
const variableStart = "${"

// Add notes the words of some texts, and the variables that they refer to.
func (v Vocabulary) Add(texts ...string) {
	for _, text := range texts {
		for at := range wordsIn(text) {
			word := text[at.start:at.end]
			v.note(strings.ToLower(word))
			// In a quoted string, an escape such as \n is no part of the word that follows it.
			if at.start > 0 && text[at.start-1] == '\\' && len(word) > 1 && strings.ContainsAny(word[:1], "nrt") {
				v.note(strings.ToLower(word[1:]))
			}
		}
		for _, rest := range strings.Split(text, variableStart)[1:] {
			v.note(variableStart + leadingVariable.FindStringSubmatch(rest)[1])
		}
	}
}

// Remove takes out the words of some texts.
func (v Vocabulary) Remove(texts ...string) {
	for _, text := range texts {
		for at := range wordsIn(text) {
			delete(v, strings.ToLower(text[at.start:at.end]))
		}
	}
}

// String returns the words, sorted and separated by spaces. It leaves out the variables.
func (v Vocabulary) String() string {
	isVariable := func(word string) bool { return strings.HasPrefix(word, variableStart) }
	return strings.Join(slices.DeleteFunc(slices.Sorted(maps.Keys(v)), isVariable), " ")
}

// leadingVariable matches the name in ${NAME}, ${NAME:=default} or ${#NAME}, after the brace.
var leadingVariable = regexp.MustCompile(`^#?(\w*)`)

// note copies a new word, which would otherwise keep its whole file in memory.
func (v Vocabulary) note(word string) {
	if !v[word] {
		v[strings.Clone(word)] = true
	}
}

// wordsIn returns the places of the words in a text.
func wordsIn(text string) iter.Seq[span] {
	return func(yield func(span) bool) {
		for at := 0; at < len(text); at++ {
			start := at
			for at < len(text) && isInWord(text[at]) {
				at++
			}
			if at > start && !yield(span{start, at}) {
				return
			}
		}
	}
}

// hasAllWords reports whether each word of a text is in one of the vocabularies.
func hasAllWords(text string, vocabularies ...Vocabulary) bool {
	for at := range wordsIn(text) {
		word := strings.ToLower(text[at.start:at.end])
		known := false
		for _, v := range vocabularies {
			known = known || v[word]
		}
		if !known {
			return false
		}
	}
	return true
}

// partOfName matches a word in camel case, an abbreviation, or one digit.
var partOfName = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]+|\d`)

// readsLikeName reports whether the key of a map looks like "clientID" or "prometheus.io/scrape", and not like a token.
// Random characters change between cases and digits so often that their parts have fewer than 2.5 on average.
func readsLikeName(key string) bool {
	const shortest = 6 // Fewer characters are too few to judge, as in "k8s".
	parts := partOfName.FindAllString(key, -1)
	length := len(strings.Join(parts, ""))
	return length < shortest || 2*length+3 >= 5*len(parts)
}
