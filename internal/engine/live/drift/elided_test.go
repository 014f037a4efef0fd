package drift

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestElidedHashesOfAManifestWithAnUnknownField(t *testing.T) {
	content, err := object.DecodeCanonical(`{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
		"spec": {"versions": [{"name": "v1", "schema": {"openAPIV3Schema": {"type": "object", "nullable": false, "readOnly": true}}}]}}`)
	if err != nil {
		t.Fatal(err)
	}
	key := []byte("key")
	manifest := &unstructured.Unstructured{Object: content}
	planned, err := fields.EncodeMasked(manifest, nil, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]string{"/spec/versions/0/schema": object.KeyedHash(key, `{"openAPIV3Schema":{"type":"object"}}`)}
	if difference := cmp.Diff(want, ElidedHashesOfManifest(key, record.Item{Planned: planned}, manifest)); difference != "" {
		t.Error(difference)
	}
}
