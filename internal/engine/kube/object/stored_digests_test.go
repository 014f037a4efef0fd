package object_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Most stored digests are made of canonical JSON. If a new Go writes another one, change the encoding, and not this test.
func TestStoredDigests(t *testing.T) {
	obj := &unstructured.Unstructured{Object: map[string]any{
		"text":                testinput.UnusualText,
		testinput.UnusualText: []any{nil, true, int64(1) << 60, 0.1, 1e21, 1e-7},
	}}
	digest, err := object.DigestOf(obj)
	if err != nil {
		t.Fatal(err)
	}

	got := []string{digest, object.KeyedHash([]byte("key"), testinput.UnusualText), object.ShortDigest(testinput.UnusualText)}
	want := []string{
		"f099af0b2112236335561581ab86193ad7876e71afd8955f63c7d9f1c96181d1",
		"0yyCTUI3GMCXhWsyehxzVw",
		"5EsD1Xr6JZ0418Wh",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
