package check

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// checkDenied turns a denial by admission into a warning if the user has ordered another write before the object.
// A policy can read any object without naming it, and a dry run sees the cluster as it is before the apply.
func (x objectChecker) checkDenied(ctx context.Context, change *decide.Change, problem error) ([]notice.Notice, error) {
	first := orderedBefore(change, x.changes)
	switch {
	case change.Origin.Folder == object.ChartCRDs && first == nil:
		// The provider chooses the wave of crds/, so advice about apply-order would not help.
		advise(problem, fault.SkipCRDsAdvice)
		return nil, problem
	case x.owners.replaced || x.owners.options.Replaces != nil:
		return nil, problem // A replacement would delete the component before it knows the answer.
	case first == nil:
		// No write is ordered before the object, so the denial stands.
		advise(problem, orderAdvice(change, x.changes, x.access.Options.AnnotationPrefix))
		return nil, problem
	}

	change.AtPlan.Unchecked.NeedsFirst = &first.ID
	denial := x.access.ServerText(change.ID, problem)
	notices, err := x.checkDeferred(ctx, change, denial)
	return append(notices, notice.DeniedForNow(change, denial)...), err
}

// isDenial reports whether the problem of an object is a denial by admission.
func isDenial(problem error) bool {
	refusal, ok := errors.AsType[*fault.ServerError](problem)
	return ok && cluster.ReasonOf(refusal) == cluster.Denied
}

// orderedBefore returns an object that the apply writes before a change because the user says so; nil for none.
func orderedBefore(change *decide.Change, changes []*decide.Change) *decide.Change {
	for _, other := range changes {
		lower := other.Policies.ApplyOrder < change.Policies.ApplyOrder && hasUsersWave(other) && hasUsersWave(change)
		comesFirst := lower || slices.Contains(change.Policies.DependsOn, other.ID)
		if isWritten(other) && comesFirst {
			return other
		}
	}
	return nil
}

// isWritten reports whether the apply gives an object new content.
func isWritten(change *decide.Change) bool {
	return !change.NeedsNoWrite() && !change.KeepsContent()
}

// hasUsersWave reports whether the user chooses the wave of an object. The provider places crds/, and the hooks
// without an apply-order of their own.
func hasUsersWave(change *decide.Change) bool {
	switch {
	case change.Hook != nil:
		// A hook joins a wave by apply-order or by depends-on. Only the former chooses the wave.
		return change.Hook.InWave && len(change.Policies.DependsOn) == 0
	case change.Origin.Folder == object.ChartTemplates:
		// A hook with its own reconcile policy is applied like any object, but keeps the wave of its event.
		return change.Object.GetAnnotations()["helm.sh/hook"] == ""
	}
	return change.Origin.Folder != object.ChartCRDs
}

// orderAdvice returns the annotation that moves a denied object behind the other writes; empty if there are none.
func orderAdvice(change *decide.Change, changes []*decide.Change, prefix string) string {
	var waves []int
	for _, other := range changes {
		if other != change && isWritten(other) && hasUsersWave(other) {
			waves = append(waves, other.Policies.ApplyOrder)
		}
	}
	if len(waves) == 0 {
		return ""
	}
	return fmt.Sprintf("If admission needs another object of this apply first, give the denied object the annotation %s/apply-order: \"%d\".",
		prefix, slices.Max(waves)+1)
}
