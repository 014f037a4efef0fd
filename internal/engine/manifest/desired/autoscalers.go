package desired

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// WithAutoscalers returns the rendering in which the replicas of a workload are left to the component's own
// autoscaler (updates.md). namespace is that of objects which have none.
func (r Rendered) WithAutoscalers(namespace string) *Rendered {
	targets := map[object.ID]bool{}
	for _, want := range r.Wants {
		if isLastingAutoscaler(want) {
			targets[placedIn(object.ScaleTarget(want.ID, want.Object.Object), namespace)] = true
		}
	}

	r.Wants = slices.Clone(r.Wants)
	for i, want := range r.Wants {
		if !targets[placedIn(want.ID, namespace)] || want.Hook != nil {
			continue // No autoscaler scales the object, or it is a Helm hook, which the rule does not cover.
		}
		// A patch changes some fields of somebody else's object. The component never creates that object, and only a
		// creation sets ignored fields. And replicas: 0 is always applied, because the user wants to stop the workload.
		if want.IsPatch() || object.HasNoReplicas(want.Object.Object) {
			continue
		}

		scaled := *want
		scaled.Autoscaled = true
		ignoreNewly(&scaled, object.Replicas)
		_ = setDigests(&scaled) // This cannot fail, because the same manifest has got a digest before.
		r.Wants[i] = &scaled
	}
	return &r
}

// isLastingAutoscaler reports whether an object is an autoscaler that outlasts the apply. That rules out a Helm hook,
// and an object with a purge order, which the apply deletes again.
func isLastingAutoscaler(want *component.Want) bool {
	return object.IsAutoscaler(want.ID.GroupKind()) && want.Hook == nil && want.Policies.PurgeOrder == nil
}

// noteUnknownTargets marks the workloads that an autoscaler may turn out to scale, if the name of its target
// comes from an unknown variable. Whether their replicas are ignored is then only known at apply.
func (s Set) noteUnknownTargets(namespace string) {
	for _, autoscaler := range s.Rendered.Wants {
		if !isLastingAutoscaler(autoscaler) || !s.UsesUnknown[autoscaler.Key] {
			continue
		}

		target := placedIn(object.ScaleTarget(autoscaler.ID, autoscaler.Object.Object), namespace)
		isTarget := func(want *component.Want) bool { return placedIn(want.ID, namespace) == target }
		if slices.ContainsFunc(s.Rendered.Wants, isTarget) {
			continue // The target is known. The variable is in another field, such as maxReplicas.
		}

		// Any workload of that kind may be the target. It makes no difference to a hook, or without replicas.
		for _, want := range s.Rendered.Wants {
			_, hasReplicas := jsonvalue.ValueAt(want.Object.Object, object.Replicas)
			if hasReplicas && want.ID.GroupKind() == target.GroupKind() && want.Hook == nil {
				s.UsesUnknown[want.Key] = true
			}
		}
	}
}
