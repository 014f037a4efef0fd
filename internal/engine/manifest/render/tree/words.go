package tree

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/yaml"
)

// booleanWord matches a word that is a boolean in YAML 1.1, which our parser uses, but a string in
// YAML 1.2, which kustomize uses. booleanWords finds whether a text may have one, which saves parsing most texts.
var (
	booleanWord  = regexp.MustCompile(`^(?i:y|n|yes|no|on|off)$`)
	booleanWords = regexp.MustCompile(`(?im)(?:^|[\s,\[{])(?:y|n|yes|no|on|off)(?:[\s,\]}:]|$)`)
)

// QuoteWords quotes the boolean words of YAML 1.1, such as "no", in the same places as the reader of kustomize. So
// a manifest has the same meaning with and without a kustomization (kustomize-and-yaml.md).
func QuoteWords(text []byte) []byte {
	if !booleanWords.Match(text) {
		return text
	}

	// The last word comes first, so that new quotes do not shift the columns of the remaining words.
	lines := bytes.SplitAfter(text, []byte("\n"))
	for _, node := range plainWords(text) {
		// The parser also counts other line breaks, such as a lone CR, so its line can be beyond the last one here.
		if node.Line <= len(lines) {
			lines[node.Line-1] = quoteAt(lines[node.Line-1], node.Column-1, node.Value)
		}
	}
	return bytes.Join(lines, nil)
}

// plainWords returns the unquoted words of all documents, beginning with the last one. It stops at
// a document that cannot be parsed, which causes an error anyway.
func plainWords(text []byte) []*yaml.Node {
	var words []*yaml.Node
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			slices.Reverse(words)
			return words
		}
		words = appendWords(words, &document)
	}
}

// appendWords appends the boolean words in and below a node. The style 0 means that a scalar has no quotes and no tag.
func appendWords(words []*yaml.Node, node *yaml.Node) []*yaml.Node {
	if node.Kind == yaml.ScalarNode && node.Style == 0 && booleanWord.MatchString(node.Value) {
		return append(words, node)
	}
	for _, child := range node.Content {
		words = appendWords(words, child)
	}
	return words
}

// quoteAt quotes a word at a column. Columns count characters, not bytes. If the word is not at that
// column, the line stays as it is. That happens for "&a no", whose position is that of the anchor.
func quoteAt(line []byte, column int, word string) []byte {
	runes := []rune(string(line))
	if column > len(runes) {
		return line
	}

	before := string(runes[:column])
	rest := string(runes[column:])
	if !strings.HasPrefix(rest, word) {
		return line
	}
	return []byte(before + `"` + word + `"` + rest[len(word):])
}
