package redact

import (
	"slices"
	"unicode"
)

// spacedText is a part of a text in which single characters are separated by others, such as "s e c r e t".
// start and end are offsets in bytes, and letters are the single characters.
type spacedText struct {
	start, end int
	letters    string
}

// spacedIn returns the parts of a text in which the same separator stands between single
// characters. Parts may overlap: in "a - b" the dash can be either.
func spacedIn(text string) []spacedText {
	// The search counts characters. offsets has the byte at which each begins, and the end of the text.
	var runes []rune
	var offsets []int
	for offset, r := range text {
		runes = append(runes, r)
		offsets = append(offsets, offset)
	}
	offsets = append(offsets, len(text))

	var found []spacedText
	for at := 0; at < len(runes); at++ {
		if at > 0 && isWordRune(runes[at-1]) {
			continue // A single character does not follow a letter or digit.
		}

		// Try each width of the separator, which cannot begin with a letter or digit.
		last := at
		for width := 1; width <= longestSpace && at+width < len(runes) && !isWordRune(runes[at+1]); width++ {
			if letters, end := spacedBy(width, runes, at); len(letters) >= minLength {
				found = append(found, spacedText{offsets[at], offsets[end], string(letters)})
				// The last character of this part, at end-1, may begin the next one. With end-2, the at++ of the outer
				// loop arrives there.
				last = max(last, end-2)
			}
		}
		at = last
	}
	return found
}

// longestSpace is the number of characters that may separate two single ones.
const longestSpace = 5

// spacedBy takes the width characters after the index at as the separator. It returns the single characters
// from at on that have this separator between them, and the index after the last one.
func spacedBy(width int, runes []rune, at int) (letters []rune, end int) {
	space := runes[at+1 : at+1+width]
	letters = runes[at : at+1 : at+1]
	end = at + 1
	if isWordRune(space[width-1]) {
		return letters, end // A separator cannot end with a letter or digit.
	}

	for next := end + width; next < len(runes) && slices.Equal(runes[end:next], space); next = end + width {
		if next+1 < len(runes) && isWordRune(runes[next+1]) {
			break // This is the beginning of an ordinary word.
		}
		letters = append(letters, runes[next])
		end = next + 1
	}
	return letters, end
}

func isWordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
