package check

import (
	"context"
	"errors"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// objectChecker takes each object through the decision and the dry-run.
type objectChecker struct {
	access     *session.Access
	owners     *owners
	dryRunner  dryRunner
	planned    preview.Planned
	unreadable observe.Unreadable
	// live are the objects that the component has now.
	live observe.LiveObjects
	// changes are the objects that the component should have.
	changes []*decide.Change
}

// checkAll sets the actions of the changes, and returns the problems of single objects. open are the
// keys of the objects whose content is known only at apply.
func (x objectChecker) checkAll(
	ctx context.Context, changes []*decide.Change, unserved map[object.ID]*cluster.NotServedError, unknown map[string]bool, done map[object.ID]bool,
) (_ []notice.Notice, problems []error, _ error) {
	x.changes, problems = changes, make([]error, len(changes))
	found := make([][]notice.Notice, len(changes))
	// Types come first: a changed type decides which instances are valid.
	for _, types := range []bool{true, false} {
		if !types {
			x.convertVariables(ctx)
		}
		group, groupCtx := errgroup.WithContext(ctx)
		group.SetLimit(x.access.Options.Workers)
		for i, change := range changes {
			if (change.ID.GroupKind() == crd.Kind) != types || done[change.ID] || change.IsSkippedHook() {
				continue
			}
			group.Go(func() error {
				var err error
				found[i], err = send.Converting(x.access, change, func() ([]notice.Notice, error) {
					return x.check(groupCtx, change, unserved[change.ID], unknown[change.Key])
				})
				if isObjectError(err) {
					problems[i] = err
					return nil
				}
				return err
			})
		}
		if err := group.Wait(); err != nil {
			return nil, nil, err
		}
		noteCRDChanges(x.owners.Peers, changes)
	}
	if err := x.recheckVanished(ctx, changes, found, problems); err != nil {
		return nil, nil, err
	}
	if err := x.recheckRefused(ctx, changes, found, problems); err != nil {
		return nil, nil, err
	}
	return slices.Concat(found...), MergeNotServed(problems), nil
}

// check chooses the check for one object. notServed is nil if the cluster has its type.
func (x objectChecker) check(
	ctx context.Context, change *decide.Change, notServed *cluster.NotServedError, unknown bool,
) ([]notice.Notice, error) {
	switch {
	case x.switchesPatch(change):
		return nil, switchError(change, x.access.Options.AnnotationPrefix)
	case change.IsPatch() && notServed != nil:
		change.Action = decide.Patch
		return notice.Awaited(change.ID, "its kind is not served yet"), nil //nolint:nilerr // The apply waits for the kind.
	case change.IsPatch():
		return x.ifReadable(ctx, change, func(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
			return x.checkPatch(ctx, change, unknown)
		})
	case notServed != nil:
		return nil, checkUnserved(x.owners.Peers, x.owners.component, change, notServed)
	case unknown:
		return x.ifReadable(ctx, change, x.checkUnknown)
	}
	return x.ifReadable(ctx, change, x.checkChange)
}

// isObjectError reports whether an error is the problem of a single object.
func isObjectError(err error) bool {
	_, ok := errors.AsType[*fault.ObjectError](err)
	return ok
}

// checkChange decides what an apply does to one object, lets the API server try it, and returns
// what the plan says about the object. Like all functions below, it returns a
// [fault.ObjectError] for a problem of the object. Any other error ends the plan.
//
// An object that is deleted or replaced in the meantime is read and decided about again.
func (x objectChecker) checkChange(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	if err := checkVerbs(ctx, x.access, change); err != nil {
		return nil, err
	}
	for attempt := 1; ; attempt++ {
		notices, err := x.checkOnce(ctx, change)
		if cluster.ReasonOf(err) != cluster.Conflict || change.Live == nil || attempt == cluster.ConflictAttempts {
			return notices, err
		}
		live, problem := x.access.Get(ctx, change.Type, change.ID)
		sameObject := live != nil && live.GetUID() == change.Live.GetUID()
		if problem != nil || sameObject {
			return notices, err
		}
		change.Live = live
	}
}

func (x objectChecker) checkOnce(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	var notices []notice.Notice
	var err error
	absent := change.Live == nil && !decide.Completed(x.owners.Situation(x.access, change, component.Absent))
	if absent {
		change.Action = decide.Create
		change.Live, notices, err = x.dryRunner.tryCreate(ctx, change)
	}
	notices = append(notices, notice.TypeDeleted(change)...)
	if err != nil {
		return notices, err
	}
	if absent && change.Live == nil {
		return notices, x.owners.checkCreate(change)
	}
	more, err := x.checkExisting(ctx, change)
	return append(notices, more...), err
}

// checkExisting does the work of [objectChecker.checkChange] for an object that exists, or that the component
// has completed.
func (x objectChecker) checkExisting(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	situation, err := x.owners.decideExisting(ctx, change)
	if err == nil && change.Action == decide.Keep && situation.Terminating {
		change.Live = nil // It is done, and need not exist.
		return nil, nil
	}
	var notices []notice.Notice
	if x.planned.KeepsUnseen(change) {
		notices = notice.Unwritten(ctx, x.access, change)
	}
	switch {
	case err != nil, change.HelmRelease != "", change.Action == decide.Create, change.Action == decide.Keep, change.Action == decide.Await:
		return notices, err
	}
	if err := x.checkPatched(ctx, change); err != nil {
		return notices, err
	}
	instances, err := x.checkCRD(ctx, change)
	if err != nil || change.CRDHeldBack {
		return slices.Concat(notices, instances, notice.Adoption(ctx, x.access, x.owners.Record, change, nil, situation.Ownership, false)), err
	}
	more, err := x.dryRunner.tryChange(ctx, change, situation)
	return slices.Concat(notices, instances, more), err
}

// checkUnknown does the work of [objectChecker.checkChange] for an object whose content is known only at apply. The API
// server cannot try it, but the plan announces whether it is created or adopted.
func (x objectChecker) checkUnknown(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	if change.ID.GroupKind() == crd.Kind {
		change.CreateOrAdopt = true
		return nil, nil // Its content decides whether the component can share it.
	}
	if change.Live == nil && !x.dryRunner.absentNamespaces.Has(change.ID.Namespace) {
		live, err := x.access.Get(ctx, change.Type, change.ID)
		if cluster.ReasonOf(err) == cluster.Forbidden {
			change.CreateOrAdopt = true
			return nil, nil // The apply reports it.
		}
		if err != nil {
			return nil, err
		}
		change.Live = live
	}
	if change.Live == nil {
		return nil, x.owners.checkCreate(change)
	}
	situation, err := x.owners.decideExisting(ctx, change)
	if err != nil {
		return nil, err
	}
	if change.Action == decide.Keep && !change.Policies.Reconcile.WritesOnce() {
		change.Action = decide.Update // Its content may be another one.
	}
	if change.Leftover {
		return notice.Recreated(change, situation), nil
	}
	return notice.Adoption(ctx, x.access, x.owners.Record, change, nil, situation.Ownership, true), nil
}
