package crd

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestIsNewer(t *testing.T) {
	release := func(bundle, versions, fields string) *unstructured.Unstructured {
		properties := map[string]any{}
		for name := range strings.FieldsSeq(fields) {
			properties[name] = map[string]any{"type": "string"}
		}
		var served []any
		for name := range strings.FieldsSeq(versions) {
			schema := map[string]any{"openAPIV3Schema": map[string]any{"properties": properties}}
			served = append(served, map[string]any{"name": name, "served": true, "schema": schema})
		}
		made := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"versions": served}}}
		made.SetAnnotations(map[string]string{"gateway.networking.k8s.io/bundle-version": bundle})
		return made
	}
	manifest := release("v1.4.1", "v1", "a b")
	for name, c := range map[string]struct {
		live *unstructured.Unstructured
		want bool
	}{
		"it is the same":                    {release("", "v1", "a b"), false},
		"it has another field":              {release("", "v1", "a b c"), true},
		"it has another version":            {release("", "v1 v2", "a b"), true},
		"it has an old alpha version":       {release("", "v1alpha1 v1", "a b"), false},
		"it has that and another field":     {release("", "v1alpha1 v1", "a b c"), true},
		"it has the next alpha version":     {release("", "v1 v2alpha1", "a b"), true},
		"it has a version without a rank":   {release("", "v1 next", "a b"), true},
		"it also lacks a field":             {release("", "v1", "a c"), false},
		"a later bundle has lost a field":   {release("v1.10.0", "v1", "a"), true},
		"an earlier bundle has more fields": {release("v1.3.0", "v1", "a b c"), false},
		"the same bundle has more fields":   {release("v1.4.1", "v1", "a b c"), true},
	} {
		if got := IsNewer(c.live, manifest); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
