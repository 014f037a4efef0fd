package component

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestBareAnnotations(t *testing.T) {
	type annotations = map[string]string
	for name, c := range map[string]struct {
		has  annotations
		want []string
	}{
		"policies":                       {annotations{"delete-policy": "orphan", "apply-order": "-1"}, []string{"apply-order", "delete-policy"}},
		"a condition":                    {annotations{"ready-when": "object.status.ready"}, []string{"ready-when"}},
		"the switch of the post-build":   {annotations{"disableSubstitution": "true"}, []string{"disableSubstitution"}},
		"values of another tool":         {annotations{"delete-policy": "retain", "ready-timeout": "30", "ready-when": ""}, nil},
		"the prefix of another tool":     {annotations{"example.org/delete-policy": "orphan"}, nil},
		"names that manifests never set": {annotations{"digest": "sha256:0", "stopped": "true"}, nil},
		"one that also has the prefix":   {annotations{"delete-policy": "orphan", "ours/delete-policy": "orphan"}, nil},
		"or that of component-operator":  {annotations{"apply-order": "1", "component-operator.cs.sap.com/apply-order": "1"}, nil},
	} {
		if diff := cmp.Diff(c.want, BareAnnotations(c.has, "ours")); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}
