package provider

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Terraform logs dynamic attributes even if they are sensitive. So no key may be meant for secrets, like set_sensitive
// and set_wo.
func TestMisplacedKeysOfAChart(t *testing.T) {
	want := []string{"chart", "set", "skip_hooks", "values", "values_files"}
	if diff := cmp.Diff(want, slices.Sorted(maps.Keys(misplacedKeys("helm_chart")))); diff != "" {
		t.Error(diff)
	}
}
