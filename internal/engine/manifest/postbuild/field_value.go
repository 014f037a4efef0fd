package postbuild

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	yamlv2 "go.yaml.in/yaml/v2"
	"go.yaml.in/yaml/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// replacement is a string of a manifest, before and after its variables were replaced.
//
// Flux prints an object, replaces the variables in that text, and parses it again. Manifests rely on
// this for numbers, lists and quotes, but it also cuts "Shop #2" short. So each field is read as YAML on
// its own, and only if that loses nothing. Otherwise, its value is the literal text.
type replacement struct {
	before, after string
	// values are those of the variables in before.
	values map[string]string
	at     position
}

// position is the place of a field in its object.
type position struct {
	field fieldType
	// path has the key of each map above the field, and nil for each list.
	path []*string
	// tokens has the same keys, and the index in each list.
	tokens jsonvalue.Path
}

// entry returns the position of a key in the map at p.
func (p position) entry(key string) position {
	return position{
		field:  p.field.entry(key),
		path:   append(slices.Clip(p.path), &key),
		tokens: append(slices.Clip(p.tokens), key),
	}
}

// item returns the position of an item in the list at p.
func (p position) item(index int) position {
	return position{
		field:  p.field.item(),
		path:   append(slices.Clip(p.path), nil),
		tokens: append(slices.Clip(p.tokens), strconv.Itoa(index)),
	}
}

// isItem reports whether the field is an item of a list.
func (p position) isItem() bool { return len(p.path) > 0 && p.path[len(p.path)-1] == nil }

// value returns what the field contains in the end: a string, a number, a boolean, null, a list or a map.
func (r replacement) value() any {
	if !isPrintedPlain(r.before) {
		// Flux prints a string such as "a: ${V}" in quotes, so it stays a string whatever the value is.
		return r.text()
	}
	if text, ok := r.betweenQuoteVariables(); ok {
		return text
	}
	// An empty result is null, because "" has another meaning in fields such as storageClassName.
	// But a variable whose value is a space keeps it.
	if strings.Trim(r.after, blanks) == "" && r.keepsValues("") {
		return nil
	}

	// The order matters: a plain scalar is a ScalarNode, too, and only lists and maps may reach the last case.
	field := r.at.field
	switch node := r.node(); {
	case node == nil:
		// The result is no valid YAML, or YAML would drop a part of it, as of "Shop #2".
	case isPlain(node):
		// YAML reads "3 " as 3. Only a field for a number or a boolean may lose that space of a value.
		value, typed := field.scalar(node.Value)
		if typed && (r.keepsValues(node.Value) || field.takesNumber() || field.isBool()) {
			return value
		}
	case node.Kind == yaml.ScalarNode:
		// A value in YAML quotes, such as '17', is the string without them.
		return node.Value
	case !field.isString():
		// [a, b] becomes a list. In a string field, such as the data of a ConfigMap, JSON stays a string.
		if value, ok := field.decode(node); ok {
			return value
		}
	}
	return r.text()
}

// node returns the result as YAML; nil if it cannot be read so.
func (r replacement) node() *yaml.Node {
	// With V = "a: b", the list item "${V}" becomes a map, but "echo ${V}" must stay a string.
	asItem := r.at.isItem() && oneVariable.MatchString(r.before)
	return parseField(r.after, asItem)
}

const (
	blanks = " \t"
	// unparsableCharacters are characters that YAML takes for the end of a line, or skips.
	unparsableCharacters = "\u0085\u2028\u2029\ufeff"
)

var withoutSpace = strings.NewReplacer(" ", "", "\t", "", "\n", "")

// text returns the result as a string. Like Flux, it drops the space that an empty variable leaves at
// the end of a printed line, as in "${FLAGS} ${EMPTY}".
func (r replacement) text() string {
	// Without a variable or white space, there is nothing to drop. Some characters would not survive the parser.
	if len(r.values) == 0 || !strings.ContainsAny(r.after, blanks+"\n") ||
		strings.ContainsAny(r.after, unparsableCharacters) || r.hasValueOfSeveralLines() {
		return r.after
	}

	// Where YAML breaks a long line depends on its indentation. So wrap the string in the maps and lists above it.
	var wrapped any = r.before
	for _, key := range slices.Backward(r.at.path) {
		if key == nil {
			wrapped = []any{wrapped}
		} else {
			wrapped = map[string]any{*key: wrapped}
		}
	}

	// Print, replace and parse, as Flux does, and unwrap the string. After any error, there is no string to find.
	printed, _ := yamlv2.Marshal(wrapped)
	replaced, _ := replace(string(printed), r.values)
	parsed, _ := object.DecodeValue([]byte(replaced))
	for _, key := range r.at.path {
		if items, _ := parsed.([]any); key == nil && len(items) > 0 {
			parsed = items[0]
		} else if entries, _ := parsed.(map[string]any); key != nil {
			parsed = entries[*key]
		}
	}

	// Flux's result only counts if it differs in nothing but white space, and none of that belongs to a value.
	text, ok := parsed.(string)
	if ok && withoutSpace.Replace(text) == withoutSpace.Replace(r.after) && r.keepsValues(text) {
		return text
	}
	return r.after
}

// hasValueOfSeveralLines reports whether a value has a line break, which YAML would turn into a space.
func (r replacement) hasValueOfSeveralLines() bool {
	for _, value := range r.values {
		if strings.ContainsAny(value, lineBreaks) {
			return true
		}
	}
	return false
}

// keepsValues reports whether a shorter form of the result still contains each value as a whole.
func (r replacement) keepsValues(shorter string) bool {
	for _, value := range r.values {
		if value != "" && strings.Count(shorter, value) < strings.Count(r.after, value) {
			return false
		}
	}
	return true
}

var (
	// oneVariable matches a text that is a single variable, which can have another one in its default.
	oneVariable   = regexp.MustCompile(`^\$\{(?:[^{}]|\$\{[^{}]*\})*\}$`)
	firstVariable = regexp.MustCompile(`^\$\{[^{}]*\}`)
)

// isPrintedPlain reports whether Flux prints a string without quotes. Only then can it become something else.
func isPrintedPlain(text string) bool {
	printed, err := yamlv2.Marshal(text)
	return err == nil && !strings.ContainsAny(string(printed[:1]), `"'|>!`)
}

// betweenQuoteVariables returns the string that ${q}${NAME}${q} stands for, where the value of q is a quote.
// Manifests for Flux force a string in this way. It reports false for any other text.
func (r replacement) betweenQuoteVariables() (string, bool) {
	quote, _ := replace(firstVariable.FindString(r.before), r.values)
	isQuote := quote == `"` || quote == `'`
	if !isQuote || len(r.after) < 2 || !strings.HasSuffix(r.after, quote) {
		return "", false
	}

	inner := r.after[1 : len(r.after)-1]
	for _, value := range r.values {
		if value != quote && strings.ContainsAny(value, quote+`\`) {
			// YAML would take a part of a value such as C:\temp for an escape, or for the closing quote.
			return inner, true
		}
	}

	// The manifest itself may contain escapes, as in ${q}a\n${NAME}${q}.
	if node := parseField(r.after, false); node != nil {
		return node.Value, true
	}
	return inner, true
}

// indentLines keeps the further lines of a text inside its field.
var indentLines = strings.NewReplacer("\r\n", "\n  ", "\r", "\n  ", "\n", "\n  ")

// parseField parses YAML as the value of a key or, if asItem is set, as the item of a list. Only
// an item can be a map without braces. The result is nil if the text is invalid, or if a part of it is lost.
func parseField(text string, asItem bool) *yaml.Node {
	if strings.ContainsAny(text, unparsableCharacters) {
		return nil
	}

	prefix := "key: "
	if asItem {
		prefix = "- "
	}
	var document yaml.Node
	if yaml.Unmarshal([]byte(prefix+indentLines.Replace(text)+"\n"), &document) != nil {
		return nil
	}

	// The document is a map or a list, whose last node is the value.
	parent := document.Content[0]
	node := parent.Content[len(parent.Content)-1]
	if node.Kind == yaml.ScalarNode && strings.ContainsAny(text, lineBreaks) {
		return nil // YAML has joined the lines.
	}

	// These signs begin comments, tags, anchors, aliases and block scalars, unless they are part of a scalar.
	for _, sign := range []string{"#", "!", "&", "*", "|", ">"} {
		if countInScalars(node, sign) < strings.Count(text, sign) {
			return nil
		}
	}
	return node
}

// countInScalars counts how often a sign occurs in the keys and values of a node, at any depth.
func countInScalars(node *yaml.Node, sign string) int {
	count := strings.Count(node.Value, sign)
	for _, inner := range node.Content {
		count += countInScalars(inner, sign)
	}
	return count
}

// isPlain reports whether a node is a scalar without quotes.
func isPlain(node *yaml.Node) bool { return node.Kind == yaml.ScalarNode && node.Style == 0 }

// scalar returns the number, boolean or null that a plain scalar means in this field. In a field of
// unknown type, a number must read the same as the text: 8080 is one, but 1.10 and 007 are strings. A word
// such as no stays a boolean there, because a chart would take the string for true.
func (f fieldType) scalar(text string) (value any, typed bool) {
	value, typed = object.ResolveScalar(text)
	if !typed || f.isString() {
		// A string field takes no number or boolean. But "null" unsets it if it is optional, as storageClassName is.
		return nil, typed && value == nil && f.optional
	}
	switch v := value.(type) {
	case int64:
		typed = f.takesNumber() || text == strconv.FormatInt(v, 10)
	case float64:
		typed = f.takesNumber() || text == strconv.FormatFloat(v, 'f', -1, 64)
	}
	return value, typed
}

// decode returns a list or map that a value contains as YAML, with strings wherever the field needs
// them. ok is false if an entry would be lost.
func (f fieldType) decode(node *yaml.Node) (value any, ok bool) {
	switch node.Kind {
	case yaml.SequenceNode:
		items := make([]any, len(node.Content))
		for i, inner := range node.Content {
			items[i], ok = f.item().decode(inner)
			if !ok {
				return nil, false
			}
		}
		return items, true
	case yaml.MappingNode:
		return f.decodeMap(node)
	}

	if !isPlain(node) {
		return node.Value, true // A scalar in quotes is a string.
	}

	// A list of strings such as args gets "8080" and "no". A string is only null if it is optional, or
	// if nothing is written, as in {a: }.
	value, typed := object.ResolveScalar(node.Value)
	unsetsField := value == nil && (f.optional || node.Value == "")
	if typed && (!f.isString() || unsetsField) {
		return value, true
	}
	return node.Value, true
}

// decodeMap is [fieldType.decode] for a map. ok is false if a key occurs twice, or is itself a list or a map.
func (f fieldType) decodeMap(node *yaml.Node) (value any, ok bool) {
	entries := map[string]any{}
	// Content has keys and values in turn.
	for i := 0; i+1 < len(node.Content); i += 2 {
		key := node.Content[i]
		if _, twice := entries[key.Value]; twice || key.Kind != yaml.ScalarNode {
			return nil, false
		}
		entries[key.Value], ok = f.entry(key.Value).decode(node.Content[i+1])
		if !ok {
			return nil, false
		}
	}
	return entries, true
}
