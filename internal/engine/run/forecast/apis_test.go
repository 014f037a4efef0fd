package forecast

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestLostAPIs(t *testing.T) {
	widgets := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
		"spec": map[string]any{
			"group": "g.example", "names": map[string]any{"kind": "Widget"}, "versions": []any{map[string]any{"name": "v1", "served": true}},
		},
	}}
	removes := Effect{Component: "a", FormerCRDs: []object.Manifest{{Object: widgets}}}
	writes := Effect{Component: "b", Objects: map[object.ID]*unstructured.Unstructured{object.IDOf(widgets): widgets}}
	const version, kind = "g.example/v1", "g.example/v1/Widget"
	for name, test := range map[string]struct {
		effects      Effects
		served, want []string
	}{
		"the last kind takes its version along": {Effects{removes}, []string{version, kind}, []string{version, kind}},
		"another kind keeps the version":        {Effects{removes}, []string{version, kind, version + "/Tool"}, []string{kind}},
		"another component installs the CRD":    {Effects{removes, writes}, []string{version, kind}, nil},
	} {
		if diff := cmp.Diff(test.want, slices.Sorted(maps.Keys(test.effects.LostAPIs(test.served)))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
