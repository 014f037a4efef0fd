package crd

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Changes are the differences between two schemas, as sorted paths such as ".spec.ports[].name". They
// do not list the parts of an added or removed field.
type Changes struct {
	Added, Removed []string
	// Stricter are the fields that are now required, have another type, or accept fewer values. A new
	// pattern or rule counts as stricter.
	Stricter []string
	// Defaults are the fields with a new or different default, which stored objects can get.
	Defaults []string
}

// Compare returns the differences between two schemas of one version. Both come from [SchemasOf].
func Compare(before, after map[string]any) Changes {
	var c Changes
	c.compare("", before, after)

	// A field can be stricter for two reasons, such as a new type and being required.
	for _, paths := range []*[]string{&c.Added, &c.Removed, &c.Stricter, &c.Defaults} {
		slices.Sort(*paths)
		*paths = slices.Compact(*paths)
	}
	return c
}

// preservesUnknown is the keyword with which the API server keeps fields that a schema does not name.
const preservesUnknown = "x-kubernetes-preserve-unknown-fields"

// compare adds the changes of the field at a path, and of all fields in it. The path of the whole object is empty.
func (c *Changes) compare(path string, before, after map[string]any) {
	if isStricter(before, after) {
		c.Stricter = append(c.Stricter, cmp.Or(path, "."))
	}
	if after["default"] != nil && !sameJSON(before["default"], after["default"]) {
		c.Defaults = append(c.Defaults, path)
	}
	for _, name := range gained(before["required"], after["required"]) {
		c.Stricter = append(c.Stricter, fmt.Sprintf("%s.%v", path, name))
	}

	// Descend into the fields of an object, the items of a list, and the values of a map.
	c.compareProperties(path, before, after)
	oldItems := jsonvalue.MapIn(before, "items")
	newItems := jsonvalue.MapIn(after, "items")
	if oldItems != nil && newItems != nil {
		c.compare(path+"[]", oldItems, newItems)
	}
	oldValues := jsonvalue.MapIn(before, "additionalProperties")
	newValues := jsonvalue.MapIn(after, "additionalProperties")
	if oldValues != nil && newValues != nil {
		c.compare(path+".*", oldValues, newValues)
	}

	if keepsAnyKey(before) && !keepsAnyKey(after) {
		// The API server will prune all keys that the schema does not name.
		c.Removed = append(c.Removed, path+".*")
	}
}

// compareProperties adds the named fields of an object that are removed or new, and compares those that stay.
func (c *Changes) compareProperties(path string, before, after map[string]any) {
	was := jsonvalue.MapIn(before, "properties")
	is := jsonvalue.MapIn(after, "properties")
	for name := range was {
		// A field that is no longer named is not lost if the object keeps unknown keys.
		if is[name] == nil && !keepsAnyKey(after) {
			c.Removed = append(c.Removed, path+"."+name)
		}
	}

	for name := range is {
		if was[name] != nil {
			c.compare(path+"."+name, jsonvalue.MapIn(was, name), jsonvalue.MapIn(is, name))
			continue
		}
		c.Added = append(c.Added, path+"."+name)
		// Stored objects lack the new field. The API server fills in the defaults inside a field only if the field
		// exists, so these objects change only if the field has a default of its own.
		if jsonvalue.MapIn(is, name)["default"] != nil {
			c.Defaults = append(c.Defaults, path+"."+name)
		}
	}
}

// keepsAnyKey reports whether objects of a schema keep fields that it does not name.
func keepsAnyKey(schema map[string]any) bool {
	return schema[preservesUnknown] == true || schema["additionalProperties"] != nil
}

// isStricter reports whether a field can refuse a value that it has accepted. It does not look at the fields in it.
func isStricter(before, after map[string]any) bool {
	// For these keywords, any new or changed value counts, even one that happens to accept more.
	for _, keyword := range []string{
		"type", "pattern", "multipleOf", "exclusiveMinimum", "exclusiveMaximum",
		"allOf", "anyOf", "oneOf", "not", "x-kubernetes-list-map-keys",
	} {
		if after[keyword] != nil && !sameJSON(before[keyword], after[keyword]) {
			return true
		}
	}

	if hasTighterBounds(before, after) || len(gained(rulesOf(before), rulesOf(after))) > 0 {
		return true
	}

	// The enum is new, or has lost a value.
	hasFewerChoices := after["enum"] != nil && (before["enum"] == nil || len(gained(after["enum"], before["enum"])) > 0)
	if hasFewerChoices {
		return true
	}

	hasNewFormat := after["type"] == "string" && after["format"] != nil && !sameJSON(before["format"], after["format"])
	const listType = "x-kubernetes-list-type"
	nowRefusesDuplicates := after[listType] == "set" && before[listType] != "set"
	nowRefusesNull := before["nullable"] == true && after["nullable"] != true
	return hasNewFormat || nowRefusesDuplicates || nowRefusesNull
}

// hasTighterBounds reports whether a field has a new bound, a higher minimum or a lower maximum. The keywords are
// minimum, minLength, minItems and minProperties, and their counterparts with max.
func hasTighterBounds(before, after map[string]any) bool {
	for _, bound := range []string{"imum", "Length", "Items", "Properties"} {
		// The sign turns a lower maximum into a larger number, so that one comparison serves both.
		for prefix, sign := range map[string]float64{"min": 1, "max": -1} {
			if after[prefix+bound] == nil {
				continue
			}

			is, _ := strconv.ParseFloat(jsonText(after[prefix+bound]), 64)
			was, err := strconv.ParseFloat(jsonText(before[prefix+bound]), 64)
			isNewBound := err != nil
			if isNewBound || sign*is > sign*was {
				return true
			}
		}
	}
	return false
}

// rulesOf returns the CEL expressions of a field.
func rulesOf(schema map[string]any) []any {
	validations, _ := schema["x-kubernetes-validations"].([]any)
	var rules []any
	for _, entry := range validations {
		validation, _ := entry.(map[string]any)
		rules = append(rules, validation["rule"])
	}
	return rules
}

// gained returns the items that only the second list has, in any order. A value that is no list counts as empty.
func gained(before, after any) []any {
	was, _ := before.([]any)
	is, _ := after.([]any)
	only := map[string]any{}
	for _, item := range is {
		only[jsonText(item)] = item
	}
	for _, item := range was {
		delete(only, jsonText(item))
	}
	return slices.Collect(maps.Values(only))
}
