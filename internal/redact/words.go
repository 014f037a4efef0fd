package redact

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// versionOrQuantity matches versions, IP addresses, durations and sizes.
	versionOrQuantity = regexp.MustCompile(`^(v?\d+(\.\d+)+(:\d+)?|(\d{1,7}([mun]?s|[mhdwy]|[kKMGT]i?[Bb]?))+)$`)
	// technicalTerm matches the usual terms with digits.
	technicalTerm = regexp.MustCompile(
		`(?i)^((sha|base|utf|ipv|http|oauth|u?int|float|amd|arm|rfc|tlsv?|aes|rsa|[hre]s)\d+|x509|log4j|route53|v\d+((alpha|beta)\d+)?)$`)
	digitsOnly = regexp.MustCompile(`^\d+$`)
	// camelPart matches one word of a name in camel case, or an abbreviation before it.
	camelPart   = regexp.MustCompile(`[A-Z]?[a-z]+|[A-Z]`)
	consonants  = regexp.MustCompile(`[^aeiouy]{5}`)
	vowel       = regexp.MustCompile(`[aeiouy]`)
	lettersOnly = regexp.MustCompile(`^[A-Za-z]+$`)
	// innerSymbol matches signs within a word that names and paths do not have, as in "pa$$word".
	innerSymbol = regexp.MustCompile(`[A-Za-z0-9][!#$%^*~+]+[A-Za-z0-9]`)
	// wordWithNumber matches a capitalised word with a number, as people choose for passwords.
	wordWithNumber = regexp.MustCompile(`[A-Z][a-z]{2}.*[-_.!]\d|\d[-_.!].*[A-Z][a-z]{2}`)
	// callsItselfSecret matches words such as "supersecret" or "changeme", but not "secret" or "password" alone.
	callsItselfSecret = regexp.MustCompile(`(?i)..(secret|passw)|(secret|password)..|changeme`)
)

// Lengths of ordinary texts, in bytes.
const (
	// longestAbbreviation is the length up to which letters need no vowel, as in "https".
	longestAbbreviation = 5
	// longestWord limits a word that is a whole value.
	longestWord = 14
	// longestNumber limits numbers that are sizes or counts.
	longestNumber = 7
)

// looksRandom reports whether a text is more than words, numbers and the punctuation between them.
func looksRandom(text string) bool {
	return innerSymbol.MatchString(text) || wordWithNumber.MatchString(text) ||
		slices.ContainsFunc(alphanumericRun.FindAllString(text, -1), isRandomRun)
}

// isRandomRun reports whether a run of letters and digits is neither a word nor an ordinary number.
func isRandomRun(run string) bool {
	if digitsOnly.MatchString(run) {
		return len(run) > longestNumber
	}
	if len(run) >= minLength {
		// Terms such as sha256, and sizes such as 512Mi, are no words, but no secrets either.
		return !isWords(run) && !technicalTerm.MatchString(run) && !versionOrQuantity.MatchString(run)
	}
	// Three characters are too few to judge as a word. They only count if they mix everything, as "aB3" does.
	return len(run) == minLength-1 && isScrambled(run)
}

// isScrambled reports whether a text mixes both cases and digits.
func isScrambled(text string) bool {
	return strings.ToLower(text) != text && strings.ToUpper(text) != text && strings.ContainsAny(text, "0123456789")
}

// isLoneWord reports whether a value is one ordinary word, which does not call itself a secret.
func isLoneWord(text string) bool {
	return len(text) <= longestWord && isWords(text) && !callsItselfSecret.MatchString(text)
}

// ordinaryForm matches a whole value that is a short word, a number, a quantity, a version or a schedule. It also
// matches a host or a range of addresses.
var ordinaryForm = regexp.MustCompile(`^([A-Za-z]{1,3}|-?\d{1,5}(\.\d{1,3})?|(\d{1,5}(\.\d{1,3})?([mun]?s|[mhdwy%]|[kKMGTP]i?[Bb]?))+|` +
	`([a-z]+-)*v?\d{1,4}(\.\d{1,4}){1,3}(-[a-z]+(\.?\d{1,3})?)?|[-*/,\d]+( [-*/,?\dA-Z]{1,20}){4}|` +
	`(\*\.)?([a-z0-9-]+\.)+[a-z]+|[\d.]{7,15}/\d{1,2}|[\da-f]{0,4}(:[\da-f]{0,4}){2,7}/\d{1,3})$`)

// IsOrdinary reports whether a value has the form of a setting that a review needs, such as a choice, a size or a host.
func IsOrdinary(value string) bool { return isLoneWord(value) || ordinaryForm.MatchString(value) }

// isWords reports whether a text is a word, or several in camel case.
func isWords(text string) bool {
	if !lettersOnly.MatchString(text) {
		return false
	}
	if text == strings.ToUpper(text) {
		return isPronounceable(text) // A text in capitals has no camel case to split.
	}

	// Random letters change their case after two or three of them. So more than half of the text must be in longer
	// parts. These need a vowel, unless the part is the whole text, as "https" is.
	inWords := 0
	for _, part := range camelPart.FindAllString(text, -1) {
		if !isPronounceable(part) {
			return false
		}
		if len(part) >= minLength && (len(part) == len(text) || vowel.MatchString(strings.ToLower(part))) {
			inWords += len(part)
		}
	}
	return 2*inWords > len(text)
}

// isPronounceable reports whether letters can be an abbreviation or a word. A word has no five consonants in a row,
// and at least one vowel in six letters.
func isPronounceable(word string) bool {
	word = strings.ToLower(word)
	if len(word) <= longestAbbreviation {
		return true
	}
	return !consonants.MatchString(word) && 6*len(vowel.FindAllString(word, -1)) >= len(word)
}
