// Package printed finds a phrase in a message, however Terraform has wrapped, framed or coloured it.
package printed

import (
	"regexp"
	"strings"
)

var (
	colour = regexp.MustCompile("\x1b\\[[0-9;]*m")
	frame  = regexp.MustCompile(`(?m)^│`)
	blanks = regexp.MustCompile(`\s+`)
)

// Contains reports whether a text has the words of a phrase, with any spaces or line breaks between them.
// A line break before or after the phrase demands that a line begins or ends there.
func Contains(text, phrase string) bool {
	if strings.Contains(text, phrase) {
		return true // The phrase may itself be a part of a colour or frame.
	}
	text, phrase = plain("\n"+text+"\n"), plain(phrase)
	flatText, flatPhrase := strings.ReplaceAll(text, "\n", " "), strings.ReplaceAll(phrase, "\n", " ")
	for start := 0; ; start++ {
		skipped := strings.Index(flatText[start:], flatPhrase)
		if skipped < 0 {
			return false
		}
		start += skipped
		found := text[start : start+len(phrase)]
		begins := !strings.HasPrefix(phrase, "\n") || strings.HasPrefix(found, "\n")
		ends := !strings.HasSuffix(phrase, "\n") || strings.HasSuffix(found, "\n")
		if begins && ends {
			return true
		}
	}
}

// plain removes colours and frames, and leaves one space or one line break between words.
func plain(text string) string {
	text = frame.ReplaceAllString(colour.ReplaceAllString(text, ""), "")
	return blanks.ReplaceAllStringFunc(text, func(blank string) string {
		if strings.Contains(blank, "\n") {
			return "\n"
		}
		return " "
	})
}
