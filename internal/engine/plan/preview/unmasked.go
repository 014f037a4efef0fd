package preview

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// rolloutFields decide whether all pods of a workload end at once.
var rolloutFields = []string{object.Replicas, "/spec/strategy", "/spec/updateStrategy"}

// unmaskedWorkloads returns the workloads whose replicas or strategies are masked, with their real values. A user who
// passes a whole file as sensitive_values must still learn of downtime. The values must not be printed.
func unmaskedWorkloads(wants []*component.Want, c overview.Change) map[string]overview.Workload {
	workloads := map[string]overview.Workload{}
	for _, want := range wants {
		pointers := stableRolloutSecrets(want)
		if len(pointers) == 0 {
			continue
		}

		before, errBefore := object.DecodeCanonical(c.Before[want.Key])
		after, errAfter := object.DecodeCanonical(c.After[want.Key])
		if errBefore != nil || errAfter != nil {
			continue // A new object has no former text.
		}

		for _, pointer := range pointers {
			mask, _ := jsonvalue.ValueAt(after, pointer)
			former, _ := jsonvalue.ValueAt(before, pointer)
			value, _ := jsonvalue.ValueAt(want.Object.Object, pointer)
			switch {
			case !diff.IsHidden(mask):
				// There is no mask to replace.
			case pointer != object.Replicas:
				// The new strategy decides how the pods end, so the former one is not needed.
				jsonvalue.SetValueAt(after, pointer, value)
			case mask == former:
				// Equal masks mean equal replicas. If they differ, both stay masked: the workload may have had no pods.
				jsonvalue.SetValueAt(before, pointer, value)
				jsonvalue.SetValueAt(after, pointer, value)
			}
		}
		workloads[want.Key] = overview.Workload{Before: before, After: after}
	}
	return workloads
}

// stableRolloutSecrets returns the pointers to the masks in [rolloutFields]. It leaves out those with ignored values, and
// with write-only or generated ones, which can differ when Terraform plans again.
func stableRolloutSecrets(want *component.Want) []string {
	// Only the component's own lasting workloads count, and no Jobs, hooks or patched objects.
	if len(want.Secrets) == 0 || !want.IsApplication() {
		return nil
	}

	unknown := slices.Concat(want.NondeterministicFields, jsonvalue.ExpandAll(want.Object.Object, want.Ignored))
	for pointer := range want.Secrets {
		if want.Secrets.IsWriteOnly(pointer) {
			unknown = append(unknown, pointer)
		}
	}

	return slices.DeleteFunc(fields.PointersToMask(want.Object, want.Secrets), func(pointer string) bool {
		hasUnknownPart := slices.ContainsFunc(unknown, func(part string) bool {
			return fields.IsWithin(part, []string{pointer})
		})
		return hasUnknownPart || fields.IsWithin(pointer, unknown) || !fields.IsWithin(pointer, rolloutFields)
	})
}
