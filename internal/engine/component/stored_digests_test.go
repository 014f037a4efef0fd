package component

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Templates print the digest, and records have the hash of the secret values.
func TestStoredDigests(t *testing.T) {
	values := map[string]any{"a": testinput.UnusualText}
	set := []Assignment{{Name: "b", Value: testinput.UnusualText, Type: AssignString}}
	var c Component
	c.Values = values
	c.Sensitive = values
	c.Set = set
	c.SetSensitive = set

	got := []string{
		c.Digest("source"),
		c.SensitiveHash([]byte("key")),
		ownerHash(testinput.UnusualText),
	}
	want := []string{
		"bfe509ace1faa255daf8eaca8c1b3bf20fad12811b3a7b20b908974a4026ea10",
		"PUwnDq8iZvRKC0fBNSRvng",
		"4rfqhvl27isz2ogxywqzirbavrqj2kik22rgiq4xxpewo4chu6jq",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
