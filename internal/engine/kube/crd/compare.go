package crd

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Missing lists what the live CustomResourceDefinition lacks compared with the one in a manifest: served versions, and
// fields of their schemas. It also lists another scope, kind or type of a field.
func Missing(live, manifest *unstructured.Unstructured) []string {
	return missingIn(live, manifest, servedVersions(manifest))
}

// missingIn is [Missing] for some versions of the manifest.
func missingIn(live, manifest *unstructured.Unstructured, versions []string) []string {
	var missing []string
	for _, field := range [][]string{{"spec", "scope"}, {"spec", "names", "kind"}} {
		has, _, _ := unstructured.NestedString(live.Object, field...)
		needs, _, _ := unstructured.NestedString(manifest.Object, field...)
		if has != needs {
			missing = append(missing, fmt.Sprintf(".%s is %s, expected %s", strings.Join(field, "."), has, needs))
		}
	}

	has := Versions(live)
	needs := Versions(manifest)
	served := servedVersions(live)
	for _, name := range versions {
		if !slices.Contains(served, name) {
			missing = append(missing, fmt.Sprintf("version %s is not served", name))
			continue
		}
		for _, line := range missingFields("", schemaOf(needs[name]), schemaOf(has[name])) {
			missing = append(missing, fmt.Sprintf("version %s: %s", name, line))
		}
	}
	return missing
}

// missingFields lists the fields of the needed schema that the actual one lacks, or declares with another type. The
// parts of a missing field are not listed. path is that of the two schemas in the object.
func missingFields(path string, needed, actual map[string]any) []string {
	neededType := needed["type"]
	actualType := actual["type"]
	if neededType != nil && actualType != nil && neededType != actualType {
		return []string{fmt.Sprintf("%s is of type %v, expected %v", path, actualType, neededType)}
	}

	var missing []string
	neededFields, _ := needed["properties"].(map[string]any)
	actualFields, _ := actual["properties"].(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(neededFields)) {
		neededChild, _ := neededFields[name].(map[string]any)
		actualChild, found := actualFields[name].(map[string]any)
		if !found {
			// An object that keeps unknown fields stores this one without naming it.
			if actual["x-kubernetes-preserve-unknown-fields"] != true {
				missing = append(missing, path+"."+name+" is missing")
			}
			continue
		}
		missing = append(missing, missingFields(path+"."+name, neededChild, actualChild)...)
	}

	// Descend into the items of a list and the values of a map.
	for key, suffix := range map[string]string{"items": "[]", "additionalProperties": ".*"} {
		neededChild, _ := needed[key].(map[string]any)
		if actualChild, found := actual[key].(map[string]any); found {
			missing = append(missing, missingFields(path+suffix, neededChild, actualChild)...)
		}
	}
	return missing
}

// schemaOf returns the schema in an entry of spec.versions, or nil if it has none.
func schemaOf(version map[string]any) map[string]any {
	schema, _, _ := unstructured.NestedMap(version, "schema", "openAPIV3Schema")
	return schema
}
