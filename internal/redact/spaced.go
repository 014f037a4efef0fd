package redact

import (
	"slices"
	"unicode"
)

// spacedText is a part of a text in which single characters are separated by others, such as "s e c
// r e t". letters are the single characters.
type spacedText struct {
	start, end int
	letters    string
}

// spacedIn returns the parts of a text in which the same separator stands between single
// characters. Parts may overlap: in "a - b" the dash can be either.
func spacedIn(text string) []spacedText {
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
			continue
		}
		last := at
		for width := 1; width <= longestSpace && at+width < len(runes) && !isWordRune(runes[at+1]); width++ {
			if letters, end := spacedBy(width, runes, at); len(letters) >= shortest {
				found = append(found, spacedText{offsets[at], offsets[end], string(letters)})
				last = max(last, end-2)
			}
		}
		at = last
	}
	return found
}

// longestSpace is the number of characters that may separate two single ones.
const longestSpace = 5

// spacedBy returns the single characters from an offset on that are separated in the same way as
// the first two, and where they end.
func spacedBy(width int, runes []rune, at int) (letters []rune, end int) {
	space := runes[at+1 : at+1+width]
	letters = runes[at : at+1 : at+1]
	end = at + 1
	if isWordRune(space[width-1]) {
		return letters, end
	}
	for next := end + width; next < len(runes) && slices.Equal(runes[end:next], space); next = end + width {
		if next+1 < len(runes) && isWordRune(runes[next+1]) {
			break
		}
		letters = append(letters, runes[next])
		end = next + 1
	}
	return letters, end
}

func isWordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
