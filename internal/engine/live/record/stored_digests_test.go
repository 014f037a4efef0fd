package record

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Objects have the stamps, and private state has the members of sets.
func TestStoredDigests(t *testing.T) {
	key := []byte("key")
	member := func(v any) string { return (*SetMember(key, value.NewValueInterface(v)).Value).AsString() }

	got := []string{
		StampWith(key, testinput.UnusualText),
		ownerHash(testinput.UnusualText),
		member(testinput.UnusualText),
		member(int64(80)),
	}
	want := []string{
		"c10b61b5.0yyCTUI3GMCXhWsyehxzVw",
		"e44b03d57afa259d38d7c5a1944420ac",
		"8xFQQICcx1Z+HQ2tiq94Ug",
		"0wVTGrRltZ9K+kM/bTsbsA",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
