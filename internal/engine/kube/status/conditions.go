package status

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Conditions returns the conditions of an object in their order, each type once.
func Conditions(obj *unstructured.Unstructured) []ConditionState {
	entries, _, _ := unstructured.NestedSlice(obj.Object, "status", "conditions")
	var all []ConditionState
	for _, entry := range withoutRepeats(entries) {
		all = append(all, conditionIn(entry))
	}
	return all
}

// conditionIn reads one entry of status.conditions. Fields that are missing or have another type are zero.
func conditionIn(entry any) ConditionState {
	fields, _ := entry.(map[string]any)
	text := func(key string) string { value, _ := fields[key].(string); return value }
	generation, _ := fields["observedGeneration"].(int64)

	// Only some kinds, such as Deployments, have lastUpdateTime.
	updated, err := time.Parse(time.RFC3339, text("lastUpdateTime"))
	if err != nil {
		updated, _ = time.Parse(time.RFC3339, text("lastTransitionTime"))
	}
	return ConditionState{text("type"), text("status"), text("reason"), text("message"), generation, updated}
}

// withoutRepeats returns a new list with one condition of each type. Some operators keep a history. Then
// the latest entry counts or, if their times do not tell, the last one.
func withoutRepeats(entries []any) []any {
	kept := make([]any, 0, len(entries))
	index := map[string]int{}
	for _, entry := range entries {
		if _, ok := entry.(map[string]any); !ok {
			continue // It is no condition, as in a custom resource whose status.conditions is a list of strings.
		}

		c := conditionIn(entry)
		if i, repeated := index[c.Type]; !repeated {
			index[c.Type] = len(kept)
			kept = append(kept, entry)
		} else if c.Updated.IsZero() || !c.Updated.Before(conditionIn(kept[i]).Updated) {
			// This entry has no time, or is at least as recent. So its later place in the list decides.
			kept[i] = entry
		}
	}
	return kept
}

// Condition returns one condition of an object.
func Condition(obj *unstructured.Unstructured, name string) (ConditionState, bool) {
	for _, condition := range Conditions(obj) {
		if condition.Type == name {
			return condition, true
		}
	}
	return ConditionState{}, false
}

// UnreadySince returns since when an object has said that it is not ready or available; zero if it does not.
func UnreadySince(obj *unstructured.Unstructured) time.Time {
	for _, name := range []string{"Ready", "Available"} {
		if condition, ok := Condition(obj, name); ok && condition.Status != "True" {
			return condition.Updated
		}
	}
	return time.Time{}
}

// ConditionState is an entry of status.conditions.
type ConditionState struct {
	Type, Status, Reason, Message string
	ObservedGeneration            int64
	// Updated is when the controller last wrote or confirmed the condition; zero if unknown.
	Updated time.Time
}

// text returns the condition with what its controller says about it.
func (c ConditionState) text() string {
	details := strings.TrimSpace(c.Reason + " " + c.Message)
	return strings.TrimRight(fmt.Sprintf("%s is %s: %s", c.Type, c.Status, details), ": ")
}

// isBefore reports whether the condition says that it is about an earlier generation.
func (c ConditionState) isBefore(generation int64) bool {
	return c.ObservedGeneration > 0 && c.ObservedGeneration < generation
}
