package inputs

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// RefuseStale returns an error if inputs have changed since the refresh before the plan. An apply must
// not use inputs that nobody has approved.
//
// The inputs that a component reads from the cluster are read again in each plan, and compared with
// a keyed hash from the refresh. If they differ, the plan is out of date.
func (in *Set) RefuseStale(c component.Component, base record.Baseline) error {
	if base.IsCreate() || base.LacksRecord() {
		return nil // No refresh has stored hashes, or their key is gone with the record.
	}

	var changed []string
	for name, hash := range in.Hashes(base.Record.Key) {
		// An input that the user has just added has no former hash.
		before := base.Prior.Private.Reads[name]
		if before != "" && before != hash {
			changed = append(changed, name)
		}
	}
	if len(changed) == 0 {
		return nil
	}

	slices.Sort(changed)
	return fault.ComponentErrorf("The plan is stale",
		"Inputs of component %s have changed in the cluster since the last refresh: %s. Nothing was applied. "+
			"Run terraform plan again, with a refresh.",
		c, phrase.Listed(changed))
}
