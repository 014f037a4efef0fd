package provider

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Terraform logs dynamic attributes even if they are sensitive. So a further key must not be one for secrets, like set.
func TestMisplacedKeysOfAChart(t *testing.T) {
	want := []string{"chart", "skip_hooks", "values", "values_files"}
	if diff := cmp.Diff(want, slices.Sorted(maps.Keys(misplacedKeys("helm_chart")))); diff != "" {
		t.Error(diff)
	}
}
