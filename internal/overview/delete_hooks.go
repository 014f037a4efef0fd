package overview

import (
	"fmt"
	"slices"
	"strings"
)

// DeleteHooks says how the hooks change that the record keeps for a destroy. The heading counts them as "to keep for
// the deletion". The keys can have any order, and repeat.
type DeleteHooks struct{ Added, Changed, Removed []string }

const deleteHooksTitle = "Delete hooks: "

// deleteHookLines returns a line such as "Delete hooks: changed Job cleanup; 1 new", or none.
func (c Change) deleteHookLines() []string {
	distinct := func(keys []string) []string { return slices.Compact(slices.Sorted(slices.Values(keys))) }
	var parts []string
	add := func(verb string, keys []string) {
		if len(keys) > 0 {
			parts = append(parts, verb+" "+joinFitting(c.shortNames(distinct(keys)), itemWidth))
		}
	}
	add("changed", c.DeleteHooks.Changed)
	add("removed", c.DeleteHooks.Removed)
	// The name of a new hook can be random, and would then differ when Terraform plans again.
	if added := len(distinct(c.DeleteHooks.Added)); added > 0 {
		parts = append(parts, fmt.Sprintf("%d new", added))
	}

	if len(parts) == 0 {
		return nil
	}
	return []string{deleteHooksTitle + strings.Join(parts, "; ")}
}
