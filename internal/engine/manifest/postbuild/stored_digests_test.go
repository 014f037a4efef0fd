package postbuild

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Pod templates have these hashes, so a change restarts the pods of all users.
func TestStoredDigests(t *testing.T) {
	var c ConfigHash

	got := []string{
		c.hashOf(map[string]string{"web/color": "blue", "web/config.yaml": "a: \"b\"\n"}),
		c.hashOf(map[string]string{"web/" + testinput.UnusualText: testinput.UnusualText}),
	}
	want := []string{
		"8c09e9b6e17e3335c23163fa5f38c64d",
		"c5984bd8f651eda21918823112fdebc3",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
