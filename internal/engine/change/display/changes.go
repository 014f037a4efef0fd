package display

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// RewrittenResources returns the names of the resources of containers that two texts of an object
// contain in different spellings, such as "1000m" and "1".
func RewrittenResources(before, after string) []string {
	var names []string
	for _, change := range fields.Compare(before, after, diff.Privacy{}, diff.Whole) {
		name := fields.Short(change.Path.String())
		isResource := strings.Contains(name, ".resources.")
		if isResource && IsSameQuantity(object.LeafText(change.Before), object.LeafText(change.After)) {
			names = append(names, name)
		}
	}
	return names
}

// IsSameQuantity reports whether two texts are the same quantity, such as "1000m" and "1".
func IsSameQuantity(a, b string) bool {
	one, err := resource.ParseQuantity(a)
	other, otherErr := resource.ParseQuantity(b)
	return err == nil && otherErr == nil && one.Cmp(other) == 0
}

// PendingChanges returns a line for each object that an apply would change, with lines about its
// fields. Values are masked as in the plan.
func PendingChanges(before, after map[string]string, unknown map[string]bool, privacy PrivacyOf) []string {
	all := maps.Clone(before)
	if all == nil {
		all = map[string]string{}
	}
	maps.Copy(all, after)

	var lines []string
	for _, key := range slices.Sorted(maps.Keys(all)) {
		from, existed := before[key]
		to, stays := after[key]
		switch {
		case unknown[key]:
			lines = append(lines, " ~ "+key+"   (known after apply)")
		case !existed:
			lines = append(lines, " + "+key)
		case !stays:
			lines = append(lines, " - "+key)
		case from != to:
			was, _ := object.DecodeCanonical(from)
			is, _ := object.DecodeCanonical(to)
			lines = append(lines, " ~ "+key)
			lines = append(lines, Differences(was, is, privacy(key))...)
		}
	}
	return lines
}
