package sensitive

import (
	"encoding/base64"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Placeholder returns a value with the same shape as a secret one, which reveals nothing about it.
// Texts and numbers keep their length, but every character changes. Booleans and empty values do
// not change, because templates often use them to decide which objects to create.
func Placeholder(value any) any {
	return jsonvalue.Map(value, func(leaf any) any {
		switch v := leaf.(type) {
		case string:
			return placeholderDocument(v)
		case int64:
			return otherNumber(v)
		case int:
			return int(otherNumber(int64(v)))
		case float64:
			return otherFraction(v)
		case json.Number:
			// A whole number of many digits.
			return json.Number(otherDigits(v.String()))
		}
		return leaf
	})
}

// otherDigits replaces the digits of a number. It keeps the length and the sign.
func otherDigits(number string) string {
	if number == "2" {
		// It would become 1, but many templates check whether a number is greater than one.
		return "3"
	}
	return strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' {
			return otherCharacter(r)
		}
		return r
	}, number)
}

func otherNumber(v int64) int64 {
	// The result never overflows, because a leading 9 becomes 8.
	other, _ := strconv.ParseInt(otherDigits(strconv.FormatInt(v, 10)), 10, 64)
	return other
}

func otherFraction(v float64) float64 {
	text, err := json.Marshal(v)
	if err != nil {
		return 0 // NaN and infinity have no digits.
	}
	other, _ := strconv.ParseFloat(otherDigits(string(text)), 64)
	return other
}

// booleanWords are texts that a template may interpret as a boolean. They do not change.
var booleanWords = []string{"true", "false", "null", "yes", "no", "on", "off"}

// placeholderDocument replaces the leaves of a JSON or YAML document, so that a template can still
// parse it. It replaces any other text as a whole.
func placeholderDocument(text string) string {
	if slices.Contains(booleanWords, strings.ToLower(text)) {
		return text
	}

	// Most secrets look like neither format, and are not parsed.
	trimmed := strings.TrimSpace(text)
	isJSON := strings.HasPrefix(trimmed, "{") || strings.HasPrefix(trimmed, "[")
	mayBeDocument := isJSON ||
		strings.HasPrefix(text, "- ") || strings.Contains(text, ": ") || strings.Contains(text, ":\n")
	if !mayBeDocument {
		return placeholderText(text)
	}
	value, err := object.DecodeValue([]byte(text))
	if err != nil || !isCollection(value) {
		// It only resembles a document, as a password that begins with "{" does.
		return placeholderText(text)
	}

	// The placeholder has the same format, because a template may read it with fromJson.
	hidden := Placeholder(value)
	encoded, err := json.Marshal(hidden)
	if err == nil && !isJSON {
		encoded, err = yaml.Marshal(hidden)
	}
	if err != nil {
		return placeholderText(text)
	}
	return string(encoded)
}

func isCollection(value any) bool {
	switch value.(type) {
	case map[string]any, []any:
		return true
	}
	return false
}

// placeholderBase64 replaces the content of a text in base64, so that a template can still decode it.
func placeholderBase64(text string) string {
	raw, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return placeholderText(text)
	}
	return base64.StdEncoding.EncodeToString([]byte(placeholderDocument(string(raw))))
}

var (
	// signs matches the characters between the letters and digits of a line.
	signs = regexp.MustCompile(`[\x00-\x09\x0b\x0c\x0e-/:-@\[-\x60{-\x7f]+`)
	// separators matches signs at which templates often split a text, such as those of addresses, paths,
	// lists and options.
	separators = regexp.MustCompile(`^(?:[-._:/@,;=&?+#%| ]|://[:/]?|::|/\?|\.\.?/|\*\.|[,;:] | = | ?--?)$`)
	// cronSchedule and versions match texts in which every sign has a meaning.
	cronSchedule = regexp.MustCompile(`^[*0-9][-*/,0-9]*(?: [*?0-9A-Z][-*/,#0-9A-Z]*){4,6}$`)
	versions     = regexp.MustCompile(`^(?:(?:, ?| )?[~^<>=]{0,2} ?v?[0-9]+(?:\.[-+0-9A-Za-z*]+)+)+$`)
	// paddedBase64 matches base64 that ends with its padding.
	paddedBase64 = regexp.MustCompile(`^[-+/_0-9A-Za-z]+==?$`)
)

// placeholderText replaces every character, except newlines and the signs by which templates and
// schemas recognise the format of a text.
func placeholderText(text string) string {
	if paddedBase64.MatchString(text) {
		// The result stays valid base64.
		core := strings.TrimRight(text, "=")
		return strings.Map(otherCharacter, core) + text[len(core):]
	}

	// A cron schedule or a range of versions keeps all its signs.
	meaningful := cronSchedule.MatchString(text) || versions.MatchString(text)
	var out strings.Builder
	written := 0
	for _, at := range signs.FindAllStringIndex(text, -1) {
		found := text[at[0]:at[1]]
		// A secret that is nothing but a sign, such as "-", must change all the same.
		isSeparator := found != text && separators.MatchString(found)
		if meaningful || isSeparator {
			out.WriteString(strings.Map(otherCharacter, text[written:at[0]]) + found)
			written = at[1]
		}
	}
	return out.String() + strings.Map(otherCharacter, text[written:])
}

// otherCharacter returns a character of the same kind, which is valid in the same places: in YAML
// without quotes, in an address, in base64.
func otherCharacter(r rune) rune {
	switch {
	case r == '\n' || r == '\r':
		return r
	case r == '0' || r == '1':
		// These digits go up: none is below 0, and a number that begins with 1 must not get a leading zero.
		return r + 1
	case r >= '2' && r <= '9':
		// Smaller digits are safer, because most limits are upper ones.
		return r - 1
	case r == 'z' || r == 'Z':
		// Letters become the next one, but the last letter has none.
		return r - 1
	case (r >= 'a' && r < 'z') || (r >= 'A' && r < 'Z'):
		return r + 1
	case r == utf8.RuneError:
		// A byte of binary data is replaced by one byte. The next case would make it three, so this one comes first.
		return '?'
	case r > unicode.MaxASCII:
		// This is a character nearby, with as many bytes in UTF-8. r ^ 1 could be the same letter in the other case,
		// as with Ā and ā.
		return r ^ 2
	}

	if at := strings.IndexRune(signPairs, r); at >= 0 {
		return rune(signPairs[at^1]) // This is the other sign of the pair.
	}
	return '$'
}

// signPairs contains pairs of signs, each of which replaces the other.
const signPairs = "+/-_ \t$~"
