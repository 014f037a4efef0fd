package status

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// phaseFields are the fields of a status that describe the object in a word.
var phaseFields = []string{"phase", "state", "status", "health", "currentPhase", "currentState", "currentStatus"}

// byConventions returns why a custom resource is not ready, by the first general rule that says so. The rules look at
// its conditions, then at its phase, and then at flags such as status.ready.
//
// The general rules follow conventions that many operators share. They name no operator. For the words that they
// know, see words.go.
func byConventions(obj *unstructured.Unstructured) notReadyReason {
	if replicas, found, _ := unstructured.NestedInt64(obj.Object, "spec", "replicas"); found && replicas == 0 {
		// Without pods, many operators say that the object is not available.
		return notReadyReason{}
	}

	conditions := currentConditions(obj)
	// confirmed means that a condition such as Ready is true. settled means that, or a phase such as Running. Either
	// outweighs a condition such as Failed, but only the former also outweighs the phases and flags below.
	confirmed := slices.ContainsFunc(conditions, func(c ConditionState) bool { return c.Status == "True" && nameOf(c.Type).is(summaries) })
	settled := confirmed || phaseThat(obj, func(phase name) bool { return phase.is(goals) }) != ""
	for _, c := range conditions {
		if contradicts(c) || (!settled && reportsTrouble(c)) {
			return notReadyReason{"the general rule for conditions", c.text()}
		}
	}
	if confirmed {
		// Other fields often describe something else, such as the result of a check.
		return notReadyReason{}
	}

	// A phase such as Failed or Provisioning.
	isUnready := func(phase name) bool { return phase.isTrouble() || phase.beginsWith(activities) }
	if field := phaseThat(obj, isUnready); field != "" {
		message := fmt.Sprintf("status.%s is %s", field, statusText(obj, field))
		return notReadyReason{"the general rule for phases", withOperatorMessage(obj, message)}
	}

	for _, field := range []string{"ready", "healthy"} {
		if value, found, _ := unstructured.NestedBool(obj.Object, "status", field); found && !value {
			return notReadyReason{"the general rule for flags", withOperatorMessage(obj, "status."+field+" is false")}
		}
	}
	return notReadyReason{}
}

// contradicts reports whether a condition makes an object unready, whatever else its status says. For example, Synced
// is false although Ready is still true.
func contradicts(c ConditionState) bool {
	lacksEssential := nameOf(c.Type).is(essentials) && c.Status != "True"
	isDegraded := c.Type == "Degraded" && c.Status == "True"
	return lacksEssential || isDegraded
}

// reportsTrouble reports whether a condition makes an object unready if nothing says that it is ready.
// Only a whole name counts. One such as BackupFailed is about a part, which the object may not need.
func reportsTrouble(c ConditionState) bool { return c.Status == "True" && nameOf(c.Type).is(troubles) }

// byGeneration returns a reason if the conditions of an object describe a former spec. Operators only renew the
// conditions that they evaluate. So Ready counts or, if that names no generation, the condition with the latest one.
func byGeneration(obj *unstructured.Unstructured) notReadyReason {
	var latest ConditionState
	for _, c := range Conditions(obj) {
		if c.Type == "Ready" && c.ObservedGeneration > 0 {
			latest = c
			break
		}
		if c.ObservedGeneration > latest.ObservedGeneration {
			latest = c
		}
	}

	if !latest.isBefore(obj.GetGeneration()) {
		return notReadyReason{}
	}
	message := fmt.Sprintf("the object has generation %d, but its condition %s is about generation %d",
		obj.GetGeneration(), latest.Type, latest.ObservedGeneration)
	return notReadyReason{"the general rule for generations", message}
}

// currentConditions returns the conditions of an object, except for those that are left from a former spec.
func currentConditions(obj *unstructured.Unstructured) []ConditionState {
	return slices.DeleteFunc(Conditions(obj), func(c ConditionState) bool { return c.isBefore(obj.GetGeneration()) })
}

// isPaused reports whether the operator was told to leave an object alone, so that its status stays. The report
// of a pause may be about a former spec, because some operators observe no generation during a pause.
func isPaused(obj *unstructured.Unstructured) bool {
	pausedBySpec, resumedBySpec := pauseInSpec(obj)
	if pausedBySpec {
		return true
	}
	if resumedBySpec && isBehind(obj) {
		return false // The user has just ended the pause, and the status does not know that yet.
	}
	if statusText(obj, "phase") == "Degraded" {
		return false // A Rollout that is aborted during a pause keeps its condition Paused.
	}

	// The status can report the pause as a phase, as a condition, or as the reason of a condition such as Ready.
	seen := lastObserved(obj)
	if phaseThat(obj, func(phase name) bool { return phase.is(pauses) }) != "" {
		return true
	}
	return slices.ContainsFunc(Conditions(obj), func(c ConditionState) bool {
		if c.isBefore(seen) {
			return false // The operator has worked since then.
		}
		if nameOf(c.Type).endsWith(pauses) {
			return c.Status == "True"
		}
		return nameOf(c.Reason).endsWith(pauses)
	})
}

// mayResume reports whether an object counts as paused, although its latest change may have ended the pause.
func mayResume(obj *unstructured.Unstructured) bool {
	pausedBySpec, _ := pauseInSpec(obj)
	return !pausedBySpec && isBehind(obj) && isPaused(obj)
}

// pauseInSpec reports whether the spec turns a pause on, and whether it turns one off.
func pauseInSpec(obj *unstructured.Unstructured) (on, off bool) {
	for _, field := range []string{"paused", "suspend"} {
		paused, found, _ := unstructured.NestedBool(obj.Object, "spec", field)
		on = on || paused
		off = off || (found && !paused)
	}
	return on, off
}

// isBehind reports whether the status says that it is about a former spec.
func isBehind(obj *unstructured.Unstructured) bool {
	seen := lastObserved(obj)
	return seen > 0 && seen < obj.GetGeneration()
}

// lastObserved returns the latest generation that the status or one of its conditions names; 0 for none. It is never
// above the object's generation, although a status from a backup can name a higher one.
func lastObserved(obj *unstructured.Unstructured) int64 {
	seen, _, _ := unstructured.NestedInt64(obj.Object, "status", "observedGeneration")
	for _, c := range Conditions(obj) {
		seen = max(seen, c.ObservedGeneration)
	}
	return min(seen, obj.GetGeneration())
}

// phaseThat returns the first of the phaseFields whose value passes a test; empty if there is none.
func phaseThat(obj *unstructured.Unstructured, test func(name) bool) string {
	for _, field := range phaseFields {
		if test(nameOf(statusText(obj, field))) {
			return field
		}
	}
	return ""
}

// withOperatorMessage adds what the operator says about an object, if it says anything.
func withOperatorMessage(obj *unstructured.Unstructured, text string) string {
	for _, field := range []string{"message", "failureMessage", "errorMessage", "lastMessage", "error", "reason"} {
		if message := statusText(obj, field); message != "" {
			return text + ": " + message
		}
	}
	return text
}

// statusText returns a field of the status; empty if it is missing or no string.
func statusText(obj *unstructured.Unstructured, field string) string {
	text, _, _ := unstructured.NestedString(obj.Object, "status", field)
	return text
}
