package crd

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Missing lists what the live CustomResourceDefinition lacks compared with the one in a manifest:
// served versions, and fields of their schemas.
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
		for _, line := range compareSchemas("", schemaOf(needs[name]), schemaOf(has[name])) {
			missing = append(missing, fmt.Sprintf("version %s: %s", name, line))
		}
	}
	return missing
}

// compareSchemas lists the fields that the second schema lacks or declares with another type. The
// parts of a missing field are not listed.
func compareSchemas(path string, before, after map[string]any) []string {
	neededType := before["type"]
	actualType := after["type"]
	if neededType != nil && actualType != nil && neededType != actualType {
		return []string{fmt.Sprintf("%s is of type %v, expected %v", path, actualType, neededType)}
	}
	var lost []string
	from, _ := before["properties"].(map[string]any)
	to, _ := after["properties"].(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(from)) {
		was, _ := from[name].(map[string]any)
		is, stays := to[name].(map[string]any)
		if !stays {
			if after["x-kubernetes-preserve-unknown-fields"] != true {
				lost = append(lost, path+"."+name+" is missing")
			}
			continue
		}
		lost = append(lost, compareSchemas(path+"."+name, was, is)...)
	}
	for key, suffix := range map[string]string{"items": "[]", "additionalProperties": ".*"} {
		was, _ := before[key].(map[string]any)
		if is, stays := after[key].(map[string]any); stays {
			lost = append(lost, compareSchemas(path+suffix, was, is)...)
		}
	}
	return lost
}

func schemaOf(version map[string]any) map[string]any {
	schema, _, _ := unstructured.NestedMap(version, "schema", "openAPIV3Schema")
	return schema
}
