package status

import (
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// notReadyReason is the reason why a rule takes an object for unready. It is zero if the rule does not.
type notReadyReason struct{ rule, message string }

// ofCustom returns the readiness of a custom resource by kstatus and the given rules for operators. It
// also returns the name of the rule that waits; empty if none does. What is known about an object comes
// first, because kstatus and the conventions cannot tell that it rests by design.
//
// Waiting for a healthy object is the worse mistake, because it breaks an apply that would work. So
// the rules for custom resources only object to what they know. They never say that an object has
// failed, because operators recover from most errors.
func ofCustom(obj *unstructured.Unstructured, known []operatorRule) (Result, string) {
	obj = withUsualStatus(obj)
	rule := ruleFor(obj, known)
	if why := rule.pausedReason(obj); why != "" {
		return Result{Ready, why}, ""
	}
	plain := ofKstatus(obj)
	found := byGeneration(obj)
	switch {
	case plain.State == InProgress, plain.State == Failed && found.rule == "":
		return plain, "kstatus"
	case !hasStatus(obj):
		return plain, ""
	case found.rule == "":
		found = rule.notReadyReason(obj)
	}
	if found.rule == "" {
		return plain, ""
	}
	return Result{InProgress, found.message}, found.rule
}

// WaitingRule returns the name of the built-in rule by which a custom resource is not ready. It is
// empty for other objects, and if a rule of the user decides.
func WaitingRule(obj *unstructured.Unstructured, hints Hints) string {
	_, unmet := unmetHint(withNumericGeneration(obj), hints)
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
// forever. A wait can give the controller some time.
func MayBeStale(obj *unstructured.Unstructured, hints Hints) bool {
	if hasPredecessorsStatus(obj) {
		return Of(obj, hints).State == Ready
	}
	return hints.knowsOperators(obj) && mayResume(withNumericGeneration(obj)) && Of(obj, hints).State == Ready
}

// MayPredateSpec reports whether a custom resource is ready by a status that its known operator may have
// written for the former spec. After a change of the spec, a wait can give the operator some time.
func MayPredateSpec(obj *unstructured.Unstructured, hints Hints) bool {
	rule := ruleFor(obj, operatorRules())
	hasCondition := hints.HasReadyWhen() || hints.FailedWhen != "" || hints.Provider.FailedWhen != ""
	notRequested := rule.OnRequest && !hasCondition
	if hints.Provider.KstatusOnly || hints.ignoresStatus() || notRequested {
		return false
	}
	return firstReason(rule.Expects, obj) != "" && rule.pausedReason(obj) == "" && Of(obj, hints).State == Ready
}

// isReadyForNow reports whether a custom resource is only ready because nothing speaks against that yet.
func isReadyForNow(obj *unstructured.Unstructured, hints Hints) bool {
	return hints.knowsOperators(obj) && ruleFor(obj, operatorRules()).pausedReason(obj) == "" && Of(obj, hints).State == Ready
}

// knowsOperators reports whether the rules for custom resources apply to an object.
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
