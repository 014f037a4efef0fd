package health

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// PhaseAwaited is the phase of an object that the component only waits for.
const PhaseAwaited = "WaitedFor"

// reportOnAwaited returns the state of an object with the reconcile policy never, which the component only waits for.
func (r *reporter) reportOnAwaited(
	ctx context.Context, rec *record.Record, awaited record.Unmanaged,
) (ObjectReport, error) {
	about := ObjectReport{Key: awaited.Key, Phase: PhaseAwaited}
	item := awaited.Item()
	// The record has no phase for this object. It counts as having been ready if the component is ready, or was ready
	// once (Installed) and is suspended now.
	suspendedAfterInstall := rec.Installed && rec.Reason == record.StatusSuspended
	if rec.Phase == record.Ready || suspendedAfterInstall {
		item.Phase = record.ItemReady
	}

	live, err := r.get(ctx, item)
	about.Item = item
	about.Live = live
	switch {
	case cluster.ReasonOf(err) == cluster.Forbidden:
		about.State = stateUnknown
		about.Message = "no permission to read it"
	case err != nil:
		return about, err
	case live == nil:
		about.State = stateMissing
		about.Message = "it does not exist"
		about.Health = OfUnready(rec, item, nil, "")
	default:
		// Invalid hints were refused before the apply.
		hints, _ := status.ParseHints(awaited.StatusHint)
		hints.ReadyWhen = awaited.ReadyWhen
		hints.FailedWhen = awaited.FailedWhen
		result := r.access.Readiness(live, hints)
		about.State = string(result.State)
		about.Message = r.access.Clean(result.Message)
		about.Health = r.healthOf(ctx, rec, item, live, result.State)
	}

	// An empty health does not count for the component. The component does not run this object, so only a problem of it
	// counts. Even that does not count for a stopped component, which waits for no such object.
	if about.Health.Good() || rec.Reason == component.StatusStopped {
		about.Health = ""
	}
	return about, nil
}
