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

func (p position) entry(key string) position {
	return position{
		field:  p.field.entry(key),
		path:   append(slices.Clip(p.path), &key),
		tokens: append(slices.Clip(p.tokens), key),
	}
}

func (p position) item(index int) position {
	return position{
		field:  p.field.item(),
		path:   append(slices.Clip(p.path), nil),
		tokens: append(slices.Clip(p.tokens), strconv.Itoa(index)),
	}
}

func (p position) isItem() bool { return len(p.path) > 0 && p.path[len(p.path)-1] == nil }

// value returns what the field contains in the end.
func (r replacement) value() any {
	if !isPrintedPlain(r.before) {
		return r.text()
	}
	if text, ok := r.betweenQuoteVariables(); ok {
		return text
	}
	if strings.Trim(r.after, blanks) == "" && r.keepsValues("") {
		// An empty string would have another meaning in fields such as storageClassName.
		return nil
	}
	field := r.at.field
	switch node := r.node(); {
	case node == nil:
	case isPlain(node):
		value, typed := field.scalar(node.Value)
		if typed && (r.keepsValues(node.Value) || field.takesNumber() || field.isBool()) {
			return value
		}
	case node.Kind == yaml.ScalarNode:
		return node.Value
	case !field.isString():
		if value, ok := field.decode(node); ok {
			return value
		}
	}
	return r.text()
}

// node returns the result as YAML; nil if it cannot be read so.
func (r replacement) node() *yaml.Node {
	asItem := r.at.isItem() && oneVariable.MatchString(r.before)
	return parseField(r.after, asItem)
}

const (
	blanks = " \t"
	// unreadable are characters that YAML takes for the end of a line, or skips.
	unreadable = "\u0085\u2028\u2029\ufeff"
)

var withoutSpace = strings.NewReplacer(" ", "", "\t", "", "\n", "")

// text returns the result as a string. Like Flux, it drops the space that an empty variable leaves at
// the end of a printed line, as in "${FLAGS} ${EMPTY}".
func (r replacement) text() string {
	if len(r.values) == 0 || !strings.ContainsAny(r.after, blanks+"\n") || strings.ContainsAny(r.after, unreadable) {
		return r.after
	}
	var alone any = r.before
	for _, key := range slices.Backward(r.at.path) {
		if key == nil {
			alone = []any{alone}
		} else {
			alone = map[string]any{*key: alone}
		}
	}
	// After any error, there is no string to find.
	printed, _ := yamlv2.Marshal(alone)
	replaced, _ := replace(string(printed), r.values)
	parsed, _ := object.DecodeValue([]byte(replaced))
	for _, key := range r.at.path {
		if items, _ := parsed.([]any); key == nil && len(items) > 0 {
			parsed = items[0]
		} else if entries, _ := parsed.(map[string]any); key != nil {
			parsed = entries[*key]
		}
	}
	text, ok := parsed.(string)
	if ok && withoutSpace.Replace(text) == withoutSpace.Replace(r.after) && r.keepsValues(text) {
		return text
	}
	return r.after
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
	oneVariable   = regexp.MustCompile(`^\$\{(?:[^{}]|\$\{[^{}]*\})*\}$`)
	firstVariable = regexp.MustCompile(`^\$\{[^{}]*\}`)
)

// isPrintedPlain reports whether Flux prints a string without quotes. Only then can it become something else.
func isPrintedPlain(text string) bool {
	printed, err := yamlv2.Marshal(text)
	return err == nil && !strings.ContainsAny(string(printed[:1]), `"'|>!`)
}

// betweenQuoteVariables returns the string that ${q}${NAME}${q} stands for.
func (r replacement) betweenQuoteVariables() (string, bool) {
	quote, _ := replace(firstVariable.FindString(r.before), r.values)
	isQuote := quote == `"` || quote == `'`
	if !isQuote || len(r.after) < 2 || !strings.HasSuffix(r.after, quote) {
		return "", false
	}
	inner := r.after[1 : len(r.after)-1]
	for _, value := range r.values {
		if value != quote && strings.ContainsAny(value, quote+`\`) {
			return inner, true
		}
	}
	// The manifest itself may contain escapes.
	if node := parseField(r.after, false); node != nil {
		return node.Value, true
	}
	return inner, true
}

// parseField parses a line of YAML as the value of a key or, if asItem is set, as the item of a list. Only
// an item can be a map without braces. The result is nil if the text is invalid, or if a part of it is lost.
func parseField(text string, asItem bool) *yaml.Node {
	if strings.ContainsAny(text, unreadable) {
		return nil
	}
	prefix := "key: "
	if asItem {
		prefix = "- "
	}
	var document yaml.Node
	if yaml.Unmarshal([]byte(prefix+text+"\n"), &document) != nil {
		return nil
	}
	parent := document.Content[0]
	node := parent.Content[len(parent.Content)-1]
	// These signs begin comments, tags, anchors, aliases and block scalars, unless they are part of a scalar.
	for _, sign := range []string{"#", "!", "&", "*", "|", ">"} {
		if countInScalars(node, sign) < strings.Count(text, sign) {
			return nil
		}
	}
	return node
}

func countInScalars(node *yaml.Node, sign string) int {
	count := strings.Count(node.Value, sign)
	for _, inner := range node.Content {
		count += countInScalars(inner, sign)
	}
	return count
}

func isPlain(node *yaml.Node) bool { return node.Kind == yaml.ScalarNode && node.Style == 0 }

// scalar returns the number, boolean or null that a plain scalar means in this field. In a field of
// unknown type, a number must read the same as the text: 8080 is one, but 1.10 and 007 are strings. A word
// such as no stays a boolean there, because a chart would take the string for true.
func (f fieldType) scalar(text string) (value any, typed bool) {
	value, typed = object.ResolveScalar(text)
	if !typed || f.isString() {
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
		return node.Value, true
	}
	value, typed := object.ResolveScalar(node.Value)
	unsetsField := value == nil && (f.optional || node.Value == "")
	if typed && (!f.isString() || unsetsField) {
		return value, true
	}
	return node.Value, true
}

func (f fieldType) decodeMap(node *yaml.Node) (value any, ok bool) {
	entries := map[string]any{}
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
