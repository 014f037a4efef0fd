package services

import (
	"context"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/traffic"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check/pods"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// DroppedPods names the Services that have ready pods now, and will have none because a selector, a label or the name
// of a port changes. Only such a change makes it list the pods. If that fails, it says nothing.
func DroppedPods(ctx context.Context, f notice.Findings) (notices []notice.Notice) {
	// A stop or a replacement ends all pods anyway, and unknown names leave open which objects stay.
	if f.Preview.Component.Stopped || f.Preview.Planned.UnknownNames || f.Replaced {
		return nil
	}

	// These are the existing Services whose new content is known, by namespace.
	services := map[string][]*decide.Change{}
	for _, change := range f.Changes {
		if traffic.IsService(change.ID) && change.Live != nil && !f.Preview.Desired.UsesUnknown[change.Key] {
			services[change.ID.Namespace] = append(services[change.ID.Namespace], change)
		}
	}

	ctx, cancel := context.WithTimeout(ctx, f.Access.ReadTimeout)
	defer cancel()
	for _, namespace := range slices.Sorted(maps.Keys(services)) {
		notices = append(notices, droppedPodsIn(ctx, f, namespace, services[namespace])...)
	}
	return notices
}

// droppedPodsIn does the work of [DroppedPods] for the existing Services of one namespace.
func droppedPodsIn(
	ctx context.Context, f notice.Findings, namespace string, services []*decide.Change,
) (notices []notice.Notice) {
	all := backendsIn(f, namespace)
	var atRisk []serviceUpdate
	for _, change := range services {
		// A port is at risk if the Service demands more of its pods, or if the pods lose a label or a port.
		isSafe := func(s traffic.Switch) bool { return !s.DemandsMore() && !all.mayLosePods(s.From) }
		switches := slices.DeleteFunc(traffic.SwitchesOf(change.Live.Object, send.ContentAfter(change)), isSafe)
		if len(switches) > 0 {
			atRisk = append(atRisk, serviceUpdate{backends: all, findings: f, service: change, switches: switches})
		}
	}

	// If a label or a port of a workload is known only at apply, it may match after all.
	if len(atRisk) == 0 || all.unknown {
		return nil
	}

	pods, err := diagnosis.ListPods(ctx, f.Access, namespace, "")
	if err != nil {
		return nil
	}

	all.addPods(pods)
	prefix := f.Access.Options.AnnotationPrefix
	for _, u := range atRisk {
		notices = append(notices, notice.DroppedPods(u.service.ID, u.worstGap(), prefix)...)
	}
	return notices
}

// serviceUpdate follows the ports of one Service through an apply.
type serviceUpdate struct {
	*backends
	findings notice.Findings
	service  *decide.Change
	// switches are the ports at risk, each with its route before (From) and after (To) the update. A route is what a
	// port demands of a pod: the selector, and the name of the target port.
	switches []traffic.Switch
}

// worstGap returns the worst gap among the ports that have a ready pod now. A gap is a time without one. The greater
// its End, the worse it is.
func (u serviceUpdate) worstGap() (worst notice.Gap) {
	used := slices.DeleteFunc(slices.Clone(u.switches), func(s traffic.Switch) bool { return !u.isInUse(s.From) })
	for _, s := range used {
		if end := u.endOfGap(s); end > worst.End {
			// If the selector alone has another outcome, the name of the target port is the cause.
			ofSelector := u.endOfGap(traffic.Switch{From: s.From.AnyPort(), To: s.To.AnyPort()})
			worst = notice.Gap{End: end, OfPort: ofSelector != end}
		}
	}

	if worst.End == notice.WithRollout {
		// The Service only changes too early, so a later wave may avoid the gap.
		worst.AvoidedBy = u.orderWithoutGap(used)
	}
	return worst
}

// isInUse reports whether a route has a ready pod that the user does not stop on purpose.
func (u serviceUpdate) isInUse(route traffic.Route) bool {
	return route.Reaches(u.others...) || slices.ContainsFunc(u.workloads, func(b *backend) bool {
		return !b.stops && route.Reaches(b.ready...)
	})
}

// endOfGap returns what ends the time in which a port has no ready pod, or [notice.NoGap].
func (u serviceUpdate) endOfGap(s traffic.Switch) notice.GapEnd {
	// When the Service is written, only the workloads that it waits for have surely been rolled out.
	atSwitch := func(b *backend) bool { return b.change != nil && u.waitsFor(b.change) }
	switch {
	case !u.serves(s.To, afterApply):
		// This comes first, because the other gaps end during the apply.
		return u.endWithoutRollout(s)
	case s.DemandsMore() && !u.serves(s.To, atSwitch):
		// The Service selects the new pods before they are ready.
		return notice.WithRollout
	case s.DemandsLess() && !u.serves(s.From, atSwitch):
		// The new pods lack something that the Service still demands.
		return notice.WithService
	}
	return notice.NoGap
}

// endWithoutRollout returns what ends the gap of a port that no workload serves after the apply. An operator may still
// start its pods, or a user may delete those of a StatefulSet with OnDelete.
func (u serviceUpdate) endWithoutRollout(s traffic.Switch) notice.GapEnd {
	// If the present pods belong to a workload that stays, no operator is expected to start the new ones.
	hasWorkload := slices.ContainsFunc(u.workloads, func(b *backend) bool {
		return b.change != nil && s.From.Reaches(b.ready...)
	})

	// The opaque changes are those that may start pods of any shape, such as that of a custom resource.
	byOperator := len(u.opaque) > 0 && !hasWorkload
	servesNow := u.serves(s.To, beforeApply)
	startsLater := s.To.Reaches(u.unready...) ||
		slices.ContainsFunc(u.workloads, func(b *backend) bool { return u.reachesNewPods(b, s.To) })

	// Each case is an exception to the next one.
	switch {
	case byOperator && servesNow && u.hasNew():
		// The pods may go because their workload is renamed. The custom resource may then be one that starts no
		// pods, such as a Certificate.
		return notice.WithOtherPods
	case byOperator && (servesNow || slices.ContainsFunc(u.opaque, u.waitsFor)):
		// The new route has pods already, or the Service waits for the object that may start them.
		return notice.NoGap
	case byOperator, startsLater && !servesNow:
		// Matching pods may come, but the apply does not wait for them.
		return notice.WithOtherPods
	}
	return notice.Never // Nothing in the component will match the port.
}

// waitsFor reports whether the apply writes the Service only when another object is ready.
func (u serviceUpdate) waitsFor(other *decide.Change) bool {
	isLater := u.service.Policies.ApplyOrder > other.Policies.ApplyOrder ||
		slices.Contains(u.service.Policies.DependsOn, other.ID)
	return isLater && decide.NeedsWait(u.findings.Preview.Component, other)
}

// orderWithoutGap returns the apply-order after the rollouts that the ports need. It is nil unless the apply waits for
// them, and today's selector and ports keep a pod until then.
func (u serviceUpdate) orderWithoutGap(switches []traffic.Switch) *int {
	order := u.service.Policies.ApplyOrder
	for _, b := range u.workloads {
		if !slices.ContainsFunc(switches, func(s traffic.Switch) bool { return u.reachesNewPods(b, s.To) }) {
			continue
		}
		// A later wave only helps if the apply waits for this workload. It may not wait for one that runs as a hook.
		if b.change.Hook != nil || !decide.NeedsWait(u.findings.Preview.Component, b.change) {
			return nil
		}

		order = max(order, b.change.Policies.ApplyOrder+1)
	}

	// The new order must not put the Service behind an object that depends on it.
	isNeededEarlier := slices.ContainsFunc(u.findings.Changes, func(other *decide.Change) bool {
		return other.Policies.ApplyOrder < order && slices.Contains(other.Policies.DependsOn, u.service.ID)
	})
	dropsEarlier := slices.ContainsFunc(switches, func(s traffic.Switch) bool { return !u.lastsUntilPrune(s.From) })
	// A later wave does not help a Service that is recreated, and would change when a hook runs.
	cannotMove := u.service.Action() == decide.Recreate || u.service.Hook != nil
	if isNeededEarlier || dropsEarlier || cannotMove {
		return nil
	}
	return &order
}

// lastsUntilPrune reports whether a route has a ready pod throughout all rollouts.
func (u serviceUpdate) lastsUntilPrune(route traffic.Route) bool {
	return route.Reaches(u.others...) || slices.ContainsFunc(u.workloads, func(b *backend) bool {
		if !route.Reaches(b.ready...) {
			return false
		}
		if b.change == nil {
			return true // The workload leaves the manifests, so its pods run until the prune.
		}
		return u.reachesNewPods(b, route) && !u.mayInterrupt(b, route)
	})
}

// mayInterrupt reports whether the rollout of a workload can itself leave a route without a pod.
func (u serviceUpdate) mayInterrupt(b *backend, route traffic.Route) bool {
	p := u.findings.Preview
	key := b.change.Key
	if b.change.Action() == decide.Keep {
		return false
	}

	// Downtime tells from the manifests whether the update ends all pods before a new one is ready.
	down := overview.Change{
		Before:  p.Baseline.PriorObjects(),
		After:   p.Planned.Objects,
		Entries: map[string]overview.Entry{key: overview.ParseEntry(p.Planned.Changes[key])},
	}.Downtime()
	announcesDowntime := len(down.Sure)+len(down.Possible) > 0
	// The state may lack the former text of an adopted workload, and unknown content cannot be compared.
	cannotTell := b.change.Action() == decide.Adopt || p.Planned.UnknownContent[key]
	if announcesDowntime || cannotTell {
		return true
	}

	// The manifests do not show that a route has only one pod, as with an autoscaler or the leader of a database.
	// That pod ends first, unless the workload starts an extra one before.
	reached := slices.DeleteFunc(slices.Clone(b.ready), func(pod traffic.Pod) bool { return !route.Reaches(pod) })
	return len(reached) == 1 && !pods.NeedsRoomForExtraPod(b.change)
}
