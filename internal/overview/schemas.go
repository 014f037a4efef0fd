package overview

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Schema says how the schema of one version of a CRD changes. Each list holds paths of fields.
type Schema struct {
	Removed, Stricter []string
	// Defaults are the fields with a new or different default, which stored objects can get.
	Defaults []string
	// Added counts the new fields. They affect no stored object, and there can be hundreds.
	Added int
}

// SameFields describes a change of a schema that has no lines, such as one of descriptions.
const SameFields = "no field is added, removed or stricter, and none gets a default"

// Brief returns a line for each kind of change, and at least one.
func (s Schema) Brief() []string {
	var lines []string
	add := func(title string, fields []string) {
		if len(fields) > 0 {
			lines = append(lines, title+strings.Join(fields, ", "))
		}
	}
	add("removed: ", s.Removed)
	add("stricter: ", s.Stricter)
	add("new default: ", s.Defaults)
	if s.Added > 0 {
		lines = append(lines, "added: "+phrase.Counted(s.Added, "field", "fields"))
	}
	if len(lines) == 0 {
		return []string{SameFields}
	}
	return lines
}

var versionField = regexp.MustCompile(`^\.spec\.versions\[[^\]]+\]$`)

// IsCRDVersion reports whether a field of an object is a whole version of a CRD.
func IsCRDVersion(key, path string) bool { return isCRD(key) && versionField.MatchString(path) }

var schemaField = regexp.MustCompile(`^\.spec\.versions\[([^\]]+)\]\.schema$`)

// SchemaAt returns what is known about a changed field of an object, if that field is a schema.
func (c Change) SchemaAt(key, path string) (schema Schema, known bool) {
	if match := schemaField.FindStringSubmatch(path); match != nil {
		schema, known = c.Schemas[key][match[1]]
	}
	return schema, known
}

// schemaLines sums up the changes of all CRDs' schemas. The versions of one CRD tend to get the same fields, so a field
// counts only once for each CRD.
func (c Change) schemaLines() []string {
	var added int
	var removed, stricter, defaults []string
	for _, key := range slices.Sorted(maps.Keys(c.Schemas)) {
		var all Schema
		for _, s := range c.Schemas[key] {
			all = Schema{
				Removed:  jsonvalue.Union(all.Removed, s.Removed),
				Stricter: jsonvalue.Union(all.Stricter, s.Stricter),
				Defaults: jsonvalue.Union(all.Defaults, s.Defaults),
				Added:    max(all.Added, s.Added),
			}
		}

		added += all.Added
		if n := len(all.Removed); n > 0 {
			removed = append(removed, fmt.Sprintf("%s (%d)", pluralOfCRD(key), n))
		}
		if n := len(all.Stricter); n > 0 {
			stricter = append(stricter, fmt.Sprintf("%s (%d)", pluralOfCRD(key), n))
		}
		for _, path := range all.Defaults {
			defaults = append(defaults, pluralOfCRD(key)+" "+path)
		}
	}

	lines := slices.Concat(titledList("schemas lose fields", removed), titledList("schemas get stricter", stricter),
		titledList("schemas get new defaults", defaults))
	if added > 0 {
		lines = append(lines, "schemas get "+phrase.Counted(added, "new field", "new fields"))
	}
	return lines
}
