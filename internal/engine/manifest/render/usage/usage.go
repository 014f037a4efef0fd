// Package usage reads Go templates without evaluating them, and says which keys of a map they may use. So
// it also sees the branches that the current values switch off.
//
// It follows values through variables, blocks and included templates. It knows a map by its own key, and by
// that of its parent if a template names both. If a map goes to a function that it does not know, all keys of
// that map may be used.
//
// # Unused values
//
// When the values or the chart change, the plan names a key as unused if all of this is true:
//
//   - The defaults of the chart and its subcharts lack the key, and its parent is not an empty map there.
//   - No template reads the key or passes on its whole map, not even one that is switched off. Maps with the
//     same name count as one, unless the templates show that their parents differ. In a map that is passed
//     on, only a clear typo is named, such as "enable" for "enabled".
//   - The chart renders the same without the key. The provider tries that at most eight times.
package usage

import (
	"regexp"
	"slices"
	"strings"
	"text/template/parse"
)

// A variable is anything that can have a map as its value: a field such as .Values.image, a $variable, or the
// argument of a template. The value of an expression is the list of variables that it may come from.
type variable struct {
	// key is that of a field. parent is the key of the map that has the field; empty if that is not known.
	parent, key string
	// name is that of any other variable, such as a $variable or the argument of a template.
	name string
}

var (
	// anything is a value of unknown origin, such as the result of fromYaml.
	anything = variable{name: "anything"}
	// elsewhere gets the maps that templates may find under another key than their own.
	elsewhere = variable{name: "elsewhere"}
)

// Usage is what some templates do with maps. The zero value is not usable; call [New].
type Usage struct {
	// flows are the variables to which the value of a variable is passed.
	flows map[variable][]variable
	// reads are the keys that are read from a variable.
	reads map[variable]map[string]bool
	// whole are the variables whose values are used with all of their keys, as by toYaml and range.
	whole map[variable]bool
	// quoted are the texts in quotes, split at dots. A template can compute a key from them.
	quoted map[string]bool
	// formats are the texts before and after the verb in formats such as "%sLabels".
	formats [][2]string
	// computesPaths means that a computed key is read from a map that was itself found by a computed key.
	computesPaths bool
}

// New returns the usage of no templates.
func New() *Usage {
	return &Usage{
		flows:  map[variable][]variable{},
		reads:  map[variable]map[string]bool{},
		whole:  map[variable]bool{},
		quoted: map[string]bool{},
	}
}

// Add reads the templates of a text. It ignores a text that is no valid template, which cannot use anything.
func (u *Usage) Add(name, text string) {
	if !strings.Contains(text, "{{") {
		return
	}

	trees := map[string]*parse.Tree{}
	file := parse.New(name)
	file.Mode = parse.SkipFuncCheck
	if _, err := file.Parse(text, "", "", trees); err != nil {
		return
	}

	for defined, tree := range trees {
		s := scope{Usage: u, template: name + " " + defined, dot: []variable{argumentOf(defined)}}
		if defined == name {
			// This is the text outside of any define. It gets its dot from Helm or tpl, not from an include with this
			// name.
			s.dot = []variable{anything}
		}
		u.pass(s.dot, s.declared("$"))
		s.walk(tree.Root)
	}
}

// MayUse reports whether a template may use a key of the map at a path. The empty path is that of the
// values themselves.
func (u *Usage) MayUse(path []string, key string) bool {
	if u.Reads(path, key) {
		return true
	}

	if len(path) == 0 {
		// Library charts look up computed paths in all of .Values, so that alone says nothing about a key. The key must
		// also occur in quotes.
		return u.mayCompute(key) && u.IsUsedWhole(path)
	}
	// After two computed keys, as in index .Values $part $name, a template may be in any map.
	return u.IsUsedWhole(path) || (u.computesPaths && u.mayCompute(key))
}

// Reads reports whether a template may read a key of the map at a path by its name.
func (u *Usage) Reads(path []string, key string) bool {
	// A value of unknown origin may be this map, too.
	for v := range u.reachableFrom(append(u.fieldsAt(path), anything)...) {
		if u.reads[v][key] {
			return true
		}
	}
	return false
}

// keyFormat matches a format for printf whose result can be a key.
var keyFormat = regexp.MustCompile(`^(\w*)%[sv](\w*)$`)

// noteQuoted notes a text in quotes, which may be a key, a path such as "image.tag", or a format for one.
func (u *Usage) noteQuoted(text string) {
	for word := range strings.SplitSeq(text, ".") {
		u.quoted[word] = true
		if match := keyFormat.FindStringSubmatch(word); match != nil && match[1]+match[2] != "" {
			// A bare "%s" is left out, because it would match every key.
			u.formats = append(u.formats, [2]string{match[1], match[2]})
		}
	}
}

// mayCompute reports whether the texts in quotes can give a key.
func (u *Usage) mayCompute(key string) bool {
	return u.quoted[key] || slices.ContainsFunc(u.formats, func(format [2]string) bool {
		return strings.HasPrefix(key, format[0]) && strings.HasSuffix(key, format[1])
	})
}

// IsUsedWhole reports whether a template may use everything below the map at a path.
func (u *Usage) IsUsedWhole(path []string) bool {
	for v := range u.reachableFrom(u.fieldsAt(path)...) {
		if u.whole[v] {
			return true
		}
	}
	return false
}

// fieldsAt returns the fields that can be the map at a path below .Values. It goes down the path, key by key, because
// templates can rename each map on the way. After dict "x" .Values.a, the map at a.b is also the field x.b.
func (u *Usage) fieldsAt(path []string) []variable {
	fields := []variable{everyField("Values")}
	for _, key := range path {
		if u.reachableFrom(fields...)[elsewhere] {
			// The parent may be under any key, as after a merge. So every field with this key may be the map.
			fields = []variable{everyField(key)}
			continue
		}

		// Otherwise, the map is a field of a variable without a key, as in $p.b. Or it is a field of any other field that
		// the parent is passed to, as in .x.b. A value of unknown origin may be the parent, too.
		parents := u.reachableFrom(append(fields, anything)...)
		fields = []variable{{key: key}}
		for parent := range parents {
			if parent.key != "" {
				fields = append(fields, variable{parent: parent.key, key: key})
			}
		}
	}
	return fields
}

// reachableFrom returns some variables, and all those that their values can reach.
func (u *Usage) reachableFrom(pending ...variable) map[variable]bool {
	reached := map[variable]bool{}
	for ; len(pending) > 0; pending = pending[1:] {
		if v := pending[0]; !reached[v] {
			reached[v] = true
			pending = append(pending, u.flows[v]...)
		}
	}
	return reached
}

// pass notes that a value arrives at a variable.
func (u *Usage) pass(value []variable, to variable) {
	for _, from := range value {
		u.flows[from] = append(u.flows[from], to)
	}
}

// read notes that a path of keys is read from a value, and returns the fields at its end.
func (u *Usage) read(value []variable, keys ...string) []variable {
	for _, key := range keys {
		if key == "AsMap" { // Helm's method returns the values themselves.
			continue
		}
		if len(value) == 0 {
			// The value comes from no variable, as for dict without arguments. It can still get this key later, from
			// set.
			value = []variable{{name: "an empty map"}}
		}

		var fields []variable
		for _, from := range value {
			if u.reads[from] == nil {
				u.reads[from] = map[string]bool{}
			}
			field := variable{parent: from.key, key: key}
			if !u.reads[from][key] {
				// The field is new. It gets all that dict or set store under this key.
				u.reads[from][key] = true
				u.pass([]variable{everyField(key)}, field)
			}
			fields = append(fields, field)
		}
		value = slices.Clip(fields)
	}
	return value
}

// useWhole notes that a value is used with all of its keys.
func (u *Usage) useWhole(value []variable) {
	for _, v := range value {
		u.whole[v] = true
	}
}

// argumentOf returns the variable for the dot of a named template.
func argumentOf(template string) variable { return variable{name: "argument of " + template} }

// everyField returns the variable whose value arrives at all fields with a key, whatever their parent is.
func everyField(key string) variable { return variable{name: "every field " + key} }
