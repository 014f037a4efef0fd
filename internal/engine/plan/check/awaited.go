package check

import (
	"cmp"
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Awaited are the objects that a component only waits for, and what the plan says about them.
type Awaited struct {
	Changes []*decide.Change
	Notices []notice.Notice
}

// ReadAwaited reads the objects that the component only waits for (reconcile policy never). The plan warns about
// those that are not ready, and about those that differ from their manifests. nothingToDo says that the plan has
// no changes, so that no apply will wait.
func ReadAwaited(ctx context.Context, s *session.Access, p preview.Preview, nothingToDo bool) (found Awaited, err error) {
	wants, unserved, err := observe.Resolve(ctx, s, p.Component, p.Desired.Rendered.Awaited)
	if err != nil {
		return found, err
	}

	for _, want := range wants {
		change := decide.Awaiting(want)
		change.Privacy = p.Privacy().Of(want.Key)
		found.Changes = append(found.Changes, change)

		// Each step that gets further replaces the reason: the kind is served, then the object exists.
		notReadyReason := "its kind is not served yet"
		readable := true
		if unserved[want.ID] == nil {
			change.Live, notReadyReason, err = readExternal(ctx, s, want.Type, want.ID)
			if err != nil {
				return found, err
			}

			// readExternal gives a reason only if it cannot read the object.
			readable = notReadyReason == ""
			notReadyReason = cmp.Or(notReadyReason, "it does not exist")
		}

		if change.Live != nil {
			// The component never writes the object, so the plan names its differences from the manifest.
			found.Notices = append(found.Notices, notice.Unwritten(ctx, s, change)...)
			result := s.Readiness(change.Live, want.Policies.StatusHints)
			notReadyReason = s.Clean(result.Message)
			if result.State == status.Ready {
				continue
			}
		}

		switch {
		case !nothingToDo:
			// The apply will wait for the object.
			found.Notices = append(found.Notices, notice.Awaited(want.ID, notReadyReason)...)
		case readable && !p.Component.Stopped:
			// No apply follows that could notice the problem. An object that cannot be read may well be ready, and a
			// stopped component runs no pods that could need it.
			found.Notices = append(found.Notices, notice.AwaitedUnready(want.ID, notReadyReason)...)
		}
	}
	return found, nil
}
