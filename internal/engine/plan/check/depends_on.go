package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/order"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// checkDependsOn checks the annotation depends-on. If objects form a cycle, that is the only problem it returns.
// Otherwise, it returns one for each dependency that contradicts the waves, or that exists neither in the
// component nor in the cluster. It adds the objects of others to set.Awaited, because the apply waits for them.
func checkDependsOn(
	ctx context.Context, s *session.Access, rendered *desired.Rendered, set *decide.ChangeSet,
) ([]error, error) {
	own := map[object.ID]*decide.Change{}
	nodes := make([]order.Node, len(set.Changes))
	for i, change := range set.Changes {
		own[change.ID] = change
		nodes[i] = order.Node{
			ID:        change.ID,
			DependsOn: change.Policies.DependsOn,
			Defines:   crd.KindInManifest(change.Object, change.Live),
		}
	}

	if cycle := order.Cycle(nodes); cycle != nil {
		return []error{cycleError(own[cycle[0]], cycle)}, nil
	}

	var problems []error
	for _, change := range set.Changes {
		for _, id := range change.Policies.DependsOn {
			problem := checkWaveOrder(change, own[id])
			if own[id] == nil {
				// The component does not contain the dependency, so it has to exist in the cluster.
				var err error
				problem, err = awaitExternal(ctx, s, rendered, set, change, id)
				if err != nil {
					return nil, err
				}
			}
			if problem != nil {
				problems = append(problems, dependencyError(change, own[id], problem, s.Options.AnnotationPrefix))
			}
		}
	}
	return problems, nil
}

// dependencyError returns the error of an object whose dependency contradicts the waves or, if needed is nil, does
// not exist.
func dependencyError(change, needed *decide.Change, problem error, prefix string) error {
	invalid := &fault.ObjectError{ID: change.ID, Origin: change.Origin, Title: "Invalid order", Err: problem}
	switch {
	case needed == nil:
		invalid.Title = "Dependency does not exist"
		invalid.Advice = "Add the resource that creates it to depends_on, or remove it from the annotation config.kubernetes.io/depends-on."
	case change.Policies.ApplyOrder < needed.Policies.ApplyOrder:
		invalid.Advice = fmt.Sprintf(
			"Give it the annotation %s/apply-order: \"%d\".", prefix, needed.Policies.ApplyOrder,
		)
	default:
		invalid.Advice = fmt.Sprintf(
			"Give it the annotation %s/delete-order: \"%d\".", prefix, needed.Policies.DeleteOrder,
		)
	}
	return invalid
}

// absentDependency is an object of others that an object depends on, and that does not exist.
type absentDependency object.ID

func (a absentDependency) Error() string {
	return fmt.Sprintf("it depends on %s, which exists neither in the component nor in the cluster", object.ID(a))
}

// judgeAbsent decides whether the problems about absent dependencies fail the plan. Another resource may still create
// these objects, so a plan usually warns, and the apply checks again. That is too late for a replacement, which has
// deleted the old component by then.
func judgeAbsent(req Request, problems []error) ([]error, []notice.Notice) {
	const replacementAdvice = "The replacement would delete the component before it knows whether that object appears, " +
		"even with depends_on. Create the object first, or remove it from the annotation config.kubernetes.io/depends-on."

	// Options.Replaces comes first, because Replaced also holds for -replace, where untaint does not help.
	switch {
	case req.Options.Apply:
		return problems, nil
	case req.Options.Replaces != nil:
		return withAdviceOnAbsent(problems, replacementAdvice), nil
	case req.Replaced && req.Preview.Baseline.Record != nil:
		// Without a record, Replaced also holds for a failed first installation, which the create resumes.
		return withAdviceOnAbsent(problems, replacementAdvice+
			" To update the component instead of replacing it, run:\n  terraform untaint component.NAME"), nil
	}
	return deferAbsent(problems)
}

// withAdviceOnAbsent replaces the advice of the problems about absent dependencies, and returns all problems.
func withAdviceOnAbsent(problems []error, advice string) []error {
	for _, problem := range problems {
		objectErr, _ := errors.AsType[*fault.ObjectError](problem)
		if _, isAbsent := errors.AsType[absentDependency](problem); isAbsent {
			objectErr.Advice = advice
		}
	}
	return problems
}

// deferAbsent turns the problems about absent dependencies into notices, because the run may still create these
// objects.
func deferAbsent(problems []error) (rest []error, notices []notice.Notice) {
	for _, problem := range problems {
		objectErr, _ := errors.AsType[*fault.ObjectError](problem)
		if absent, ok := errors.AsType[absentDependency](problem); ok {
			// The warning needs only the ID of the dependent object, and the reason.
			unchecked := &decide.Change{Want: &component.Want{ID: objectErr.ID}}
			unchecked.AtPlan.Unchecked.Reason = absent.Error()
			notices = append(notices, notice.Unchecked([]*decide.Change{unchecked})...)
		} else {
			rest = append(rest, problem)
		}
	}
	return rest, notices
}

// cycleError reports a cycle of depends-on annotations as a problem of one of its objects.
func cycleError(change *decide.Change, cycle []object.ID) error {
	names := make([]string, len(cycle))
	for i, id := range cycle {
		names[i] = id.String()
	}
	return &fault.ObjectError{
		ID:     change.ID,
		Origin: change.Origin,
		Title:  "Objects depend on each other",
		Err:    errors.New(strings.Join(names, " -> ")),
		Advice: "Remove one of these dependencies (annotation config.kubernetes.io/depends-on).",
	}
}

// checkWaveOrder returns an error if the waves would apply an object before the one it needs, or delete it
// afterwards. needed is nil if it is not in the component.
func checkWaveOrder(change, needed *decide.Change) error {
	switch {
	case needed == nil:
		return nil
	case change.Policies.ApplyOrder < needed.Policies.ApplyOrder:
		return fmt.Errorf("its apply-order %d is lower than that of %s (%d), which it depends on",
			change.Policies.ApplyOrder, needed.ID, needed.Policies.ApplyOrder)
	case change.Policies.DeleteOrder > needed.Policies.DeleteOrder:
		return fmt.Errorf("its delete-order %d is higher than that of %s (%d), which it depends on",
			change.Policies.DeleteOrder, needed.ID, needed.Policies.DeleteOrder)
	}
	return nil
}

// awaitExternal adds an object to the plan that does not belong to the component, but that an object of the
// component depends on. It returns a problem if that object does not exist.
func awaitExternal(
	ctx context.Context, s *session.Access, rendered *desired.Rendered, set *decide.ChangeSet, change *decide.Change,
	id object.ID,
) (problem, err error) {
	if i := slices.IndexFunc(set.Awaited, func(c *decide.Change) bool { return c.ID == id }); i >= 0 {
		// The apply waits for it already, but has to do so no later than in this object's wave. Change a copy,
		// because the request shares the original.
		awaited := *set.Awaited[i]
		want := *set.Awaited[i].Want
		want.Policies.ApplyOrder = min(want.Policies.ApplyOrder, change.Policies.ApplyOrder)
		awaited.Want = &want
		set.Awaited[i] = &awaited
		return nil, nil
	}

	// The component declares the object with the reconcile policy never. set.Awaited lacks it if the caller has not
	// read such objects, as in [Checker.CheckValidObjects].
	if rendered.Awaits(id.String()) {
		return nil, nil
	}

	missing := absentDependency(id)
	served, err := s.Cluster.Catalog.TypeFor(ctx, id.GroupKind().WithVersion(""))
	if err != nil {
		if cluster.ReasonOf(err) == cluster.NotServed {
			return missing, nil // The cluster lacks the kind, so the object cannot exist.
		}
		return nil, s.ConnectionError(err)
	}

	live, whyUnreadable, err := readExternal(ctx, s, served, id)
	if err != nil {
		return nil, err
	}

	// Only an object that is known to be absent is a problem. One that cannot be read now may exist.
	if whyUnreadable == "" && live == nil {
		return missing, nil
	}

	// There is no manifest of the object, so one with only its name stands in.
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(served.GVK)
	obj.SetNamespace(id.Namespace)
	obj.SetName(id.Name)
	set.Awaited = append(set.Awaited, decide.Awaiting(&component.Want{
		Key:    id.String(),
		ID:     id,
		Type:   served,
		Object: obj,
		Origin: change.Origin,
		Policies: component.Policies{
			ApplyOrder: change.Policies.ApplyOrder,
		},
	}))
	return nil, nil
}
