package diff

import (
	"strings"
)

// Path leads to a field of an object.
type Path []Step

// Step leads to a field of a map, or to an item of a list.
type Step struct {
	// item means that the step leads to an item of a list.
	item bool
	// key is the field that identifies an item; empty if the index does.
	key string
	// name is the name of a field, an index, or the value of key as JSON.
	name string
}

// String returns a path such as .containers[web].image.
func (p Path) String() string {
	return p.format(func(s Step) string { return strings.TrimSuffix(strings.TrimPrefix(s.name, `"`), `"`) })
}

// WithKeys returns a path as the API server prints it, such as .containers[name="web"].image.
func (p Path) WithKeys() string {
	// An item without a key has only its index, as in [0].
	return p.format(func(s Step) string { return strings.TrimPrefix(s.key+"="+s.name, "=") })
}

// format returns the path as a text. item returns what stands in the brackets for an item of a list.
func (p Path) format(item func(Step) string) string {
	var b strings.Builder
	for _, step := range p {
		if step.item {
			b.WriteString("[" + item(step) + "]")
		} else {
			b.WriteString("." + step.name)
		}
	}
	return b.String()
}

// Fields returns the names of the fields on a path, without the items of lists.
func (p Path) Fields() []string {
	var names []string
	for _, step := range p {
		if !step.item {
			names = append(names, step.name)
		}
	}
	return names
}

// ItemOf returns the name of the item that a path leads through in a list, such as "web" for "containers". It is
// empty unless the field "name" identifies the items, which it never does if one of the names is secret.
func (p Path) ItemOf(list string) string {
	for i := 1; i < len(p); i++ {
		if p[i-1] == (Step{name: list}) && p[i].key == "name" {
			return strings.Trim(p[i].name, `"`)
		}
	}
	return ""
}
