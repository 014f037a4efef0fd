package crd

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestCascadeRootsOf(t *testing.T) {
	const group = "example.org"
	naming := func(kind string) string { return `{"spec": {"names": {"kind": "` + kind + `"}}}` }

	for name, test := range map[string]struct {
		crdName, stateJSON, kind string
		want                     bool
	}{
		"Gateway":                {"gateways.example.org", naming("Gateway"), "Gateway", true},
		"Elasticsearch":          {"elasticsearches.example.org", naming("Elasticsearch"), "Elasticsearch", true},
		"Redis":                  {"redis.example.org", naming("Redis"), "Redis", true},
		"another kind":           {"widgets.example.org", naming("Gadget"), "Widget", false},
		"another group":          {"gateways.example.com", naming("Gateway"), "Gateway", false},
		"no JSON":                {"widgets.example.org", "", "Gateway", true},
		"no JSON, another group": {"gateways.example.com", "", "Gateway", false},
		"an ignored spec":        {"widgets.example.org", `{"spec": "(ignored once created)"}`, "Gateway", true},
		"a masked kind":          {"widgets.example.org", naming("(sensitive, v1)"), "Gateway", true},
	} {
		t.Run(name, func(t *testing.T) {
			id := object.ID{Group: Kind.Group, Kind: Kind.Kind, Name: test.crdName}
			crds := Index{}
			crds.Add(id, test.stateJSON)
			crds.Add(object.ID{Kind: "ConfigMap", Namespace: "n", Name: test.crdName}, test.stateJSON)

			want := []object.ID{{Kind: "Namespace", Name: "n"}}
			if test.want {
				want = append(want, id)
			}
			got := crds.CascadeRootsOf(object.ID{Group: group, Kind: test.kind, Namespace: "n", Name: "main"})
			if diff := cmp.Diff(want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestKindInManifest(t *testing.T) {
	gateway := schema.GroupKind{Group: "example.org", Kind: "Gateway"}
	spec := map[string]any{"group": gateway.Group, "names": map[string]any{"kind": gateway.Kind}}
	objectOf := func(kind schema.GroupKind, spec map[string]any) *unstructured.Unstructured {
		obj := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
		obj.SetGroupVersionKind(kind.WithVersion("v1"))
		return obj
	}
	patch := objectOf(Kind, map[string]any{"group": gateway.Group})

	for name, test := range map[string]struct {
		manifest, live *unstructured.Unstructured
		want           schema.GroupKind
	}{
		"a new CRD":                  {manifest: objectOf(Kind, spec), want: gateway},
		"a patch of a CRD":           {manifest: patch, live: objectOf(Kind, spec), want: gateway},
		"a patch of a missing CRD":   {manifest: patch},
		"an object that is like one": {manifest: objectOf(schema.GroupKind{Group: "example.org", Kind: "XRD"}, spec)},
	} {
		if diff := cmp.Diff(test.want, KindInManifest(test.manifest, test.live)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
