package desired

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Stopped returns the objects as a component with stopped = true has them: workloads have no replicas, CronJobs are
// suspended, and KEDA's ScaledObjects are paused. DaemonSets only stop if daemonSets is set. namespace is that of
// objects which have none.
func (r *Rendered) Stopped(namespace string, daemonSets bool) *Rendered {
	stopped := *r
	stopped.Wants = slices.Clone(r.Wants)

	// off are the objects that were stopped, as they were before. Stop returns its receiver if it changes nothing.
	off := map[object.ID]*component.Want{}
	stop := func(i int, want *component.Want) {
		stopped.Wants[i] = want.Stop(daemonSets)
		if stopped.Wants[i] != want {
			off[placedIn(want.ID, namespace)] = want
			_ = setDigests(stopped.Wants[i]) // This cannot fail, because the manifest has got a digest before.
		}
	}

	for i, want := range r.Wants {
		if !object.IsAutoscaler(want.ID.GroupKind()) {
			stop(i, want)
		}
	}

	// An autoscaler is paused only together with its workload. Otherwise it would stop one that has to keep running,
	// such as that of another component.
	for i, want := range r.Wants {
		if !isLastingAutoscaler(want) {
			continue
		}
		workload := off[placedIn(object.ScaleTarget(want.ID, want.Object.Object), namespace)]
		if workload == nil {
			continue
		}

		// A HorizontalPodAutoscaler stays as it is. Only a ScaledObject can be paused.
		stop(i, want)
		if paused := stopped.Wants[i]; paused != want {
			paused.Policies.ApplyOrder = r.orderOfPause(want, workload, namespace)
		}
	}
	return &stopped
}

// orderOfPause returns the wave in which a stop pauses a ScaledObject. If that came after the wave of its workload,
// KEDA would start new pods while the apply waits for the last one to go.
func (r *Rendered) orderOfPause(scaler, workload *component.Want, namespace string) int {
	if len(scaler.Reads) > 0 {
		return scaler.Policies.ApplyOrder // Its exported values may come from any earlier wave.
	}

	// Move it to the wave of its workload, but not before its own CRD or the objects that it depends on.
	order := workload.Policies.ApplyOrder
	for _, other := range slices.Concat(r.Wants, r.Awaited) {
		// The name of a CRD or an APIService ends with its API group.
		definesIt := object.BringsTypes(other.ID) && strings.HasSuffix(other.ID.Name, "."+scaler.ID.Group)
		isDependency := slices.ContainsFunc(scaler.Policies.DependsOn, func(id object.ID) bool {
			return placedIn(id, namespace) == placedIn(other.ID, namespace)
		})
		if definesIt || isDependency {
			order = max(order, other.Policies.ApplyOrder)
		}
	}

	// If its own wave is earlier anyway, it stays there.
	return min(order, scaler.Policies.ApplyOrder)
}
