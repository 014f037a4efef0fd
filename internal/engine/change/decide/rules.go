package decide

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// RulesAfter predicts the rules of an object after its update. These are the fields that decide about the loss of
// data, such as whenScaled of a StatefulSet. A plan cannot use a dry run for that, because Terraform plans again
// after the approval. A second dry run could give another answer, and so allow a loss that the user has not seen.
func RulesAfter(live loss.Snapshot, want *component.Want) loss.Rules {
	// The update policy decides which live values disappear if the manifest does not set them. With replace, all do.
	// For ssa-override and ssa-merge, the snapshot has worked that out from the field managers.
	var dropped []loss.Field
	switch policy := want.Policies.Update; {
	case policy == component.UpdateReplace:
		dropped = slices.Collect(maps.Keys(live.Rules))
	case policy.Overrides():
		dropped = live.Overridden
	case policy == component.UpdateSSAMerge:
		dropped = live.Merged
	}

	// Begin with the live values that stay. The values from before a stop or a patch (live.Former) override them,
	// and those of the manifest override both.
	after := loss.Rules{}
	for field, value := range live.Rules {
		if !slices.Contains(dropped, field) || Ignores(want, field) {
			after[field] = value
		}
	}
	maps.Copy(after, live.Former)
	for field, value := range loss.RulesOf(want.Object.Object) {
		if field == loss.Replicas && value == live.ScaledFrom {
			// Each update policy keeps the replicas that an outside autoscaler has raised.
			value = live.Rules[field]
		}
		if !Ignores(want, field) {
			after[field] = value
		}
	}
	if want.Stopped {
		// A stop scales to zero, which must not delete the PVCs.
		after[loss.WhenScaled] = loss.Retain
	}
	return after
}

// Ignores reports whether ignore_fields leaves a field of an object to others. A pattern can name the field or
// anything around it, as /spec does for /spec/replicas.
func Ignores(want *component.Want, field loss.Field) bool {
	return ignoresPointer(want, string(field))
}

func ignoresPointer(want *component.Want, pointer string) bool {
	return slices.ContainsFunc(want.Ignored, func(pattern string) bool { return jsonvalue.Covers(pattern, pointer) })
}
