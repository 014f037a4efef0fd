package report

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// inlineCode returns Markdown that shows a text as code, in a paragraph or in a table. Inside code,
// neither Markdown nor mentions and links have an effect.
func inlineCode(text string) string {
	text = phrase.Visible(text)
	// Backticks only do for a simple text. They cannot be empty, and may drop the spaces at its ends.
	if text != "" && text == strings.TrimSpace(text) && !strings.ContainsAny(text, "`|\\\t") {
		return "`" + text + "`"
	}

	// A table ends a cell at a pipe even inside backticks. Character references have no such effect.
	return "<code>" + asCharacterReferences(text) + "</code>"
}

// escapeProse returns Markdown that shows a text as it is. GitHub and GitLab look for mentions and
// references to issues in the rendered text, so an invisible space separates their signs from names.
func escapeProse(text string) string {
	// These are the character references of "@", "#" and "!", and of a zero-width space.
	separateSigns := strings.NewReplacer("&#64;", "&#64;&#8203;", "&#35;", "&#35;&#8203;", "&#33;", "&#33;&#8203;")
	return separateSigns.Replace(asCharacterReferences(phrase.Visible(text)))
}

// asCharacterReferences replaces each character that can have a meaning in Markdown or HTML by a character
// reference.
func asCharacterReferences(text string) string {
	var b strings.Builder
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune(" .,-/()", r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "&#%d;", r)
		}
	}
	return b.String()
}

// codeBlock returns a block of code that its content cannot end. GitLab executes lines that begin with a slash, such as
// "/merge", so these are indented.
func codeBlock(language, content string) string {
	fence := "```"
	for strings.Contains(content, fence) {
		fence += "`"
	}

	content = strings.ReplaceAll("\n"+strings.TrimSuffix(content, "\n"), "\n/", "\n /")
	return fence + language + content + "\n" + fence + "\n"
}
