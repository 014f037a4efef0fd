package generate

import (
	"math"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Records store generated values under these digests, so a change replaces passwords. JSON cannot encode infinity.
func TestStoredDigests(t *testing.T) {

	got := []string{
		digest([]any{testinput.UnusualText, map[string]any{testinput.UnusualText: 0.1}}),
		digest([]any{testinput.UnusualText, math.Inf(1)}),
	}
	want := []string{
		"86af9c87d6a0e27ed2c9",
		"b9e9f516be6ba6eb7ba8",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
