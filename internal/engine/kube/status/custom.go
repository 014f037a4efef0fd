package status

import (
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// notReadyReason is the reason why a rule takes an object for unready. It is zero if the rule does not.
type notReadyReason struct{ rule, message string }

// ofCustom returns the readiness of a custom resource by kstatus and the given rules for operators. It
// also returns the name of the rule by which the object is not ready; empty if there is none.
//
// Waiting for a healthy object is the worse mistake, because it breaks an apply that would work. So
// the rules for custom resources only object to what they know. They never say that an object has
// failed, because operators recover from most errors.
func ofCustom(obj *unstructured.Unstructured, known []operatorRule) (Result, string) {
	obj = withUsualStatus(obj)
	rule := ruleFor(obj, known)

	// This comes first, because kstatus and the general rules would wait forever for an object that rests by design.
	if why := rule.pausedReason(obj); why != "" {
		return Result{Ready, why}, ""
	}

	byKstatus := ofKstatus(obj)
	reason := byGeneration(obj)
	// So far, reason.rule is set only if the conditions are about a former spec. The cases are in the order of
	// precedence: kstatus, then that reason, and then the rule for the operator and the general rules.
	switch {
	case byKstatus.State == InProgress, byKstatus.State == Failed && reason.rule == "":
		// A failure counts only if it is about the current spec. Otherwise, a correction would fail at once.
		return byKstatus, "kstatus"
	case !hasStatus(obj):
		// The other rules need a status, and some kinds never get one.
		return byKstatus, ""
	case reason.rule == "":
		reason = rule.notReadyReason(obj)
	}

	if reason.rule == "" {
		return byKstatus, ""
	}
	return Result{InProgress, reason.message}, reason.rule
}

// WaitingRule returns the name of the built-in rule by which a custom resource is not ready. It is
// empty for other objects, and if a rule of the user decides.
func WaitingRule(obj *unstructured.Unstructured, hints Hints) string {
	_, unmet := unmetHint(withNumericGeneration(obj), hints)
	// In these cases, [Of] does not ask the rules for custom resources.
	if unmet || !hints.knowsOperators(obj) || obj.GetDeletionTimestamp() != nil {
		return ""
	}
	if _, failed := failedByUser(obj, hints, Result{}); failed {
		return ""
	}

	_, rule := ofCustom(withNumericGeneration(obj), operatorRules())
	return rule
}

// MayGetConditions reports whether an object is a custom resource that is only ready because its
// operator has not set a condition yet. A wait can give the operator some time.
func MayGetConditions(obj *unstructured.Unstructured, hints Hints) bool {
	return len(Conditions(obj)) == 0 && isReadyForNow(obj, hints)
}

// MayBeStale reports whether an object has a status that its controller may renew, or may leave out of date
// forever. A wait can give the controller some time. It is only true of a ready object, because the wait for any
// other one goes on anyway.
func MayBeStale(obj *unstructured.Unstructured, hints Hints) bool {
	if hasPredecessorsStatus(obj) {
		// A recreated StatefulSet has got the status of the deleted one.
		return Of(obj, hints).State == Ready
	}
	// A custom resource still reports a pause, which its new spec may have ended.
	return hints.knowsOperators(obj) && mayResume(withNumericGeneration(obj)) && Of(obj, hints).State == Ready
}

// MayPredateSpec reports whether a custom resource is ready by a status that its known operator may have
// written for the former spec. After a change of the spec, a wait can give the operator some time.
func MayPredateSpec(obj *unstructured.Unstructured, hints Hints) bool {
	rule := ruleFor(obj, operatorRules())
	hasCondition := hints.HasReadyWhen() || hints.FailedWhen != "" || hints.Provider.FailedWhen != ""
	// An old status does no harm if nothing reads it. With OnRequest, as for an Application of Argo CD, only a
	// condition of the user does. The user can also turn off the rules for operators, or the wait: ready_when = "true".
	notRequested := rule.OnRequest && !hasCondition
	if hints.Provider.KstatusOnly || hints.ignoresStatus() || notRequested {
		return false
	}

	// The expressions under "expects" in operators.yaml give a reason if the operator may yet renew the status. A
	// paused object is ready whatever its status says, and the wait for an unready one goes on anyway.
	return firstReason(rule.Expects, obj) != "" && rule.pausedReason(obj) == "" && Of(obj, hints).State == Ready
}

// isReadyForNow reports whether a custom resource is only ready because nothing speaks against that yet.
func isReadyForNow(obj *unstructured.Unstructured, hints Hints) bool {
	return hints.knowsOperators(obj) && ruleFor(obj, operatorRules()).pausedReason(obj) == "" && Of(obj, hints).State == Ready
}

// knowsOperators reports whether the rules for custom resources apply to an object. The user can turn them off, or
// replace them with ready_when.
func (h Hints) knowsOperators(obj *unstructured.Unstructured) bool {
	return !object.IsBuiltin(obj.GroupVersionKind().Group) && !h.Provider.KstatusOnly && !h.HasReadyWhen()
}

func hasStatus(obj *unstructured.Unstructured) bool {
	status, _ := obj.Object["status"].(map[string]any)
	return len(status) > 0
}

// withUsualStatus returns the object without the deviations for which kstatus would wait forever. A
// condition may be repeated, or have a boolean as its status. The observed generation may be too high,
// because it is a hash, or comes from a backup or a predecessor.
func withUsualStatus(obj *unstructured.Unstructured) *unstructured.Unstructured {
	if !hasStatus(obj) {
		return obj
	}

	// Copy each map before it changes, so that the caller's object stays as it is.
	content := maps.Clone(obj.Object)
	status := maps.Clone(obj.Object["status"].(map[string]any))
	content["status"] = status

	if seen, _ := status["observedGeneration"].(int64); seen > obj.GetGeneration() {
		delete(status, "observedGeneration")
	}

	if entries, ok := status["conditions"].([]any); ok {
		entries = withoutRepeats(entries)
		status["conditions"] = entries
		for i, entry := range entries {
			fields, _ := entry.(map[string]any)
			if value, isBool := fields["status"].(bool); isBool {
				fields = maps.Clone(fields)
				fields["status"] = map[bool]string{true: "True", false: "False"}[value]
				entries[i] = fields
			}
		}
	}
	return &unstructured.Unstructured{Object: content}
}
