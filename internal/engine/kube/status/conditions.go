package status

import (
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Conditions returns the conditions of an object in their order.
func Conditions(obj *unstructured.Unstructured) []ConditionState {
	entries, _, _ := unstructured.NestedSlice(obj.Object, "status", "conditions")
	var all []ConditionState
	for _, entry := range entries {
		fields, ok := entry.(map[string]any)
		if !ok {
			continue
		}
		text := func(key string) string { value, _ := fields[key].(string); return value }
		generation, _ := fields["observedGeneration"].(int64)
		updated, err := time.Parse(time.RFC3339, text("lastUpdateTime"))
		if err != nil {
			updated, _ = time.Parse(time.RFC3339, text("lastTransitionTime"))
		}
		all = append(all, ConditionState{text("type"), text("status"), text("reason"), text("message"), generation, updated})
	}
	return all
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

// UnreadySince returns since when an object has said that it is not ready; zero if it does not.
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
	return strings.TrimRight(fmt.Sprintf("%s is %s: %s", c.Type, c.Status, strings.TrimSpace(c.Reason+" "+c.Message)), ": ")
}

// isBefore reports whether the condition says that it is about an earlier generation.
func (c ConditionState) isBefore(generation int64) bool {
	return c.ObservedGeneration > 0 && c.ObservedGeneration < generation
}
