package crd

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestAPIVersionsKeepTheOrderOfTheManifests(t *testing.T) {
	var manifests []object.Manifest
	for _, spec := range []string{
		"{group: b.example, names: {kind: B}, versions: [{name: v2, served: true}, {name: v1, served: true}, {name: v3}]}",
		"{group: b.example, names: {kind: A}, versions: [{name: v1, served: true}]}",
		"{names: {kind: WithoutGroup}, versions: [{name: v1, served: true}]}",
	} {
		obj := &unstructured.Unstructured{}
		text := "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, spec: " + spec + "}"
		if err := object.UnmarshalYAML([]byte(text), &obj.Object); err != nil {
			t.Fatal(err)
		}
		manifests = append(manifests, object.Manifest{Object: obj})
	}
	want := []string{"b.example/v2", "b.example/v2/B", "b.example/v1", "b.example/v1/B", "b.example/v1/A"}
	if diff := cmp.Diff(want, APIVersions(manifests...)); diff != "" {
		t.Error(diff)
	}
}
