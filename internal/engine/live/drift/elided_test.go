package drift

import (
	"strings"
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

func TestWhichLongTextsHaveDrifted(t *testing.T) {
	key := []byte("key")
	long := strings.Repeat("a line\n", 2000)
	hashes := map[string]string{"/data/a": object.KeyedHash(key, long)}
	for name, c := range map[string]struct {
		live   map[string]any
		hashes map[string]string
		want   map[string]string
	}{
		"it is as applied":                   {map[string]any{"a": long}, hashes, map[string]string{}},
		"it is edited":                       {map[string]any{"a": "edited"}, hashes, map[string]string{"/data/a": fields.Elide("edited")}},
		"the fields tell that it is gone":    {map[string]any{}, hashes, map[string]string{}},
		"without a record, it is as applied": {map[string]any{"a": long, "b": "edited"}, nil, map[string]string{}},
		"without a record, it is gone":       {map[string]any{}, nil, map[string]string{}},
	} {
		sent := map[string]any{"data": map[string]any{"a": fields.Elide(long), "b": "short"}}
		live := &unstructured.Unstructured{Object: map[string]any{"data": c.live}}
		got, err := Detector{Record: &record.Record{Key: key}}.driftedElidedValues(t.Context(), &record.Item{ElidedHashes: c.hashes}, sent, live)
		if diff := cmp.Diff(c.want, got); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}
