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
		// Many templates check whether a number is greater than one.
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
		return 0 // no number
	}
	other, _ := strconv.ParseFloat(otherDigits(string(text)), 64)
	return other
}

// switches are texts that a template may interpret as a boolean. They do not change.
var switches = []string{"true", "false", "null", "yes", "no", "on", "off"}

// placeholderDocument replaces the leaves of a JSON or YAML document, so that a template can still
// parse it. It replaces any other text as a whole.
func placeholderDocument(text string) string {
	if slices.Contains(switches, strings.ToLower(text)) {
		return text
	}
	trimmed := strings.TrimSpace(text)
	isJSON := strings.HasPrefix(trimmed, "{") || strings.HasPrefix(trimmed, "[")
	mayBeDocument := isJSON ||
		strings.HasPrefix(text, "- ") || strings.Contains(text, ": ") || strings.Contains(text, ":\n")
	if !mayBeDocument {
		return placeholderText(text)
	}
	value, err := object.DecodeValue([]byte(text))
	if err != nil || !isCollection(value) {
		return placeholderText(text)
	}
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

// placeholderBase64 replaces the content of a text in base64.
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
	// joint matches signs at which templates often split a text, such as those of addresses, paths,
	// lists and options.
	joint = regexp.MustCompile(`^(?:[-._:/@,;=&?+#%| ]|://[:/]?|::|/\?|\.\.?/|\*\.|[,;:] | = | ?--?)$`)
	// schedule and versions match texts in which every sign has a meaning.
	schedule = regexp.MustCompile(`^[*0-9][-*/,0-9]*(?: [*?0-9A-Z][-*/,#0-9A-Z]*){4,6}$`)
	versions = regexp.MustCompile(`^(?:(?:, ?| )?[~^<>=]{0,2} ?v?[0-9]+(?:\.[-+0-9A-Za-z*]+)+)+$`)
	// padded matches base64 that ends with its padding.
	padded = regexp.MustCompile(`^[-+/_0-9A-Za-z]+==?$`)
)

// placeholderText replaces every character, except newlines and the signs by which templates and
// schemas recognise the format of a text.
func placeholderText(text string) string {
	if padded.MatchString(text) {
		core := strings.TrimRight(text, "=")
		return strings.Map(otherCharacter, core) + text[len(core):]
	}
	meaningful := schedule.MatchString(text) || versions.MatchString(text)
	var out strings.Builder
	written := 0
	for _, at := range signs.FindAllStringIndex(text, -1) {
		found := text[at[0]:at[1]]
		isSeparator := found != text && joint.MatchString(found)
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
		return r + 1
	case r >= '2' && r <= '9':
		// Smaller digits are safer, because most limits are upper ones.
		return r - 1
	case r == 'z' || r == 'Z':
		return r - 1
	case (r >= 'a' && r < 'z') || (r >= 'A' && r < 'Z'):
		return r + 1
	case r == utf8.RuneError:
		return '?'
	case r > unicode.MaxASCII:
		// A neighbour that takes as many bytes. The nearest may be the same letter in other case.
		return r ^ 2
	}
	if at := strings.IndexRune(exchanged, r); at >= 0 {
		return rune(exchanged[at^1])
	}
	return '$'
}

// exchanged contains pairs of signs, each of which replaces the other.
const exchanged = "+/-_ \t$~"
