package crd

import "k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

// DeclaresConditions reports whether a version of a CustomResourceDefinition has a status subresource
// with conditions. An operator then probably sets them.
func DeclaresConditions(crd *unstructured.Unstructured, version string) bool {
	declared := Versions(crd)[version]
	_, subresource, _ := unstructured.NestedFieldNoCopy(declared, "subresources", "status")
	_, conditions, _ := unstructured.NestedFieldNoCopy(declared,
		"schema", "openAPIV3Schema", "properties", "status", "properties", "conditions")
	return subresource && conditions
}
