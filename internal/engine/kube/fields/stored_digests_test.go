package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// The state has these digests instead of long texts.
func TestStoredDigests(t *testing.T) {

	got := []string{
		Elide(testinput.UnusualText),
	}
	want := []string{
		"(0.0 KiB, sha256:e44b03d57afa259d)",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
