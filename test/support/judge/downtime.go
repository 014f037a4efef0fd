package judge

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// checkDowntimeHappens checks the workloads whose downtime the overview calls certain.
func (t *trial) checkDowntimeHappens(c *component) {
	for _, line := range c.overview.downtime {
		found := downtimeLine.FindStringSubmatch(line)
		if found[1] != "" {
			continue
		}
		for _, id := range c.objectsIn(row{names: found[2]}) {
			object, ok := t.read(id)
			if !ok || t.warningsAbout(c).titled(titleNoRestart).list(id) {
				continue
			}
			hadPods := object.Before != nil && podsOf(object.Before) > 0
			if !hadPods || object.survives() && !restartsAtOnce(id, object) {
				t.report(t.whyEdited(id), "the overview announces downtime of %s, but it has not ended all its pods", id)
			}
		}
	}
}

// checkDowntimeIsNamed checks the workloads whose entries count the pods that restart.
func (t *trial) checkDowntimeIsNamed(c *component) {
	for _, e := range c.entries {
		isNamed := slices.ContainsFunc(c.overview.downtime, func(line string) bool { return hasName(line, e.id) || countedRest.MatchString(line) })
		if isNamed || !countedRestart.MatchString(e.after) {
			continue
		}
		if object, ok := t.read(e.id); ok && object.survives() && restartsAtOnce(e.id, object) {
			t.report(t.whyEdited(e.id), "%s has ended all its pods, but the overview announces no downtime", e.id)
		}
	}
}

// restartsAtOnce reports whether Kubernetes keeps no pod available while it rolls out an update.
func restartsAtOnce(id ID, object States) bool {
	return replacesPods(object) && unavailablePods(id, object.After) >= podsOf(object.After)
}

// unavailablePods returns how many pods a live workload ends without waiting for a new one.
func unavailablePods(id ID, workload *unstructured.Unstructured) int64 {
	if id.Kind == "StatefulSet" {
		if strategy, _, _ := unstructured.NestedString(workload.Object, "spec", "updateStrategy", "type"); strategy == "Recreate" {
			return podsOf(workload)
		}
		return 1
	}
	var deployment appsv1.Deployment
	if runtime.DefaultUnstructuredConverter.FromUnstructured(workload.Object, &deployment) != nil {
		return 0
	}
	strategy := deployment.Spec.Strategy
	if strategy.Type == appsv1.RecreateDeploymentStrategyType {
		return podsOf(workload)
	}
	if strategy.RollingUpdate == nil {
		return 0
	}
	// The API server has validated both values.
	surge, _ := intstr.GetScaledValueFromIntOrPercent(strategy.RollingUpdate.MaxSurge, int(podsOf(workload)), true)
	unavailable, _ := intstr.GetScaledValueFromIntOrPercent(strategy.RollingUpdate.MaxUnavailable, int(podsOf(workload)), false)
	if surge == 0 {
		unavailable = max(unavailable, 1)
	}
	return int64(unavailable)
}
