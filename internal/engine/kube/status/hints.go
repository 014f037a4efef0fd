package status

import (
	"fmt"
	"strings"
)

// Hints say what an object needs in order to be ready, beyond what its kind tells (annotation
// status-hint, waves-and-readiness.md).
type Hints struct {
	// HasObservedGeneration means that the controller sets status.observedGeneration, so that the
	// object is not ready without it.
	HasObservedGeneration bool
	// HasReadyCondition means that the controller sets a condition Ready, so that the object is not
	// ready without it.
	HasReadyCondition bool
	// Conditions are conditions that must be True.
	Conditions []string
	// ReadyWhen is a condition in CEL; empty for none (annotation ready-when, or the hint always-ready).
	ReadyWhen string
	// FailedWhen is a condition in CEL that ends the wait; empty for none (annotation failed-when).
	FailedWhen string
	// Provider are the provider's settings for the kind of the object.
	Provider ProviderRules
	// BindsLate means that the storage class of a PersistentVolumeClaim waits for the first pod
	// that uses it. This comes from the cluster, not from an annotation.
	BindsLate bool
	// RunsOnce means that a Pod is ready when it has succeeded, as Helm expects it of a hook.
	RunsOnce bool
	// Suspended means that the manifest suspends a Job. If another program does, such as a queue,
	// the provider waits for the Job.
	Suspended bool
}

// ProviderRules are what the provider's configuration says about the readiness of a kind.
type ProviderRules struct {
	// ReadyWhen and FailedWhen apply to objects that have no such condition of their own.
	ReadyWhen, FailedWhen string
	// KstatusOnly turns off the general rules for custom resources, and those for known operators.
	KstatusOnly bool
}

// HasReadyWhen reports whether a condition of the user says when the object is ready.
func (h Hints) HasReadyWhen() bool { return h.ReadyWhen != "" || h.Provider.ReadyWhen != "" }

// ParseHints parses the value of the annotation status-hint, such as "has-ready-condition,conditions=A;B".
func ParseHints(text string) (Hints, error) {
	var hints Hints
	for part := range strings.SplitSeq(text, ",") {
		part = strings.TrimSpace(part)
		name, value, hasValue := strings.Cut(part, "=")
		conditions := conditionNames(value)
		// Both has-ready-condition and hasReadyCondition are accepted.
		name = strings.ToLower(strings.ReplaceAll(name, "-", ""))

		switch {
		case part == "": // The annotation is empty, or has a surplus comma.
		case name == "hasobservedgeneration" && !hasValue:
			hints.HasObservedGeneration = true
		case name == "hasreadycondition" && !hasValue:
			hints.HasReadyCondition = true
		case name == "alwaysready" && !hasValue:
			hints.ReadyWhen = "true"
		case name == "conditions" && len(conditions) > 0:
			hints.Conditions = append(hints.Conditions, conditions...)
		default:
			return hints, fmt.Errorf("%q is not one of has-observed-generation, has-ready-condition, always-ready, conditions=A;B", part)
		}
	}
	return hints, nil
}

// conditionNames returns the names in a text such as "A; B", without empty ones.
func conditionNames(text string) []string {
	var names []string
	for name := range strings.SplitSeq(text, ";") {
		name = strings.TrimSpace(name)
		if name != "" {
			names = append(names, name)
		}
	}
	return names
}
