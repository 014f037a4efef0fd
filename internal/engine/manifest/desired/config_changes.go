package desired

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// WithConfigChanges returns the objects with an [object.ConfigChangeAnnotation] on some workloads. values has its
// values by key. The receiver can be nil.
func (r *Rendered) WithConfigChanges(values map[string]string) *Rendered {
	if r == nil || len(values) == 0 {
		return r
	}

	all := *r
	all.Wants = slices.Clone(r.Wants)
	for i, want := range r.Wants {
		if value := values[want.Key]; value != "" {
			annotated := *want
			annotated.Object = object.WithPodAnnotation(want.Object, object.ConfigChangeAnnotation, value)
			_ = setDigests(&annotated) // This cannot fail, because the manifest has got a digest before.
			all.Wants[i] = &annotated
		}
	}
	return &all
}

// recordedConfigChanges returns the annotations of earlier restarts by key. A create has none, because a replacement
// deletes the record between Terraform's two plans.
func recordedConfigChanges(base record.Baseline) map[string]string {
	if base.IsCreate() {
		return nil
	}

	values := map[string]string{}
	for _, item := range base.Inventory() {
		if !object.HasRollouts(item.ID) {
			continue
		}

		value := item.ConfigChange
		if value == "" && base.LacksRecord() {
			// An import without a record has read the workload from the cluster.
			value = object.ConfigChangeOf(jsonvalue.Object(item.Planned))
		}
		if value != "" && !diff.IsHidden(value) {
			values[item.Key] = value
		}
	}
	return values
}
