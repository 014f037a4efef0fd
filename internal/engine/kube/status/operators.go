package status

import (
	_ "embed" // for operators.yaml
	"fmt"
	"path"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// operatorRule says when objects of an operator are ready; see operators.yaml. The zero value leaves
// that to the general rules.
type operatorRule struct {
	Operator  string   `json:"operator"`
	Kinds     []string `json:"kinds"`
	Alone     bool     `json:"alone"`
	OnRequest bool     `json:"onRequest"`
	Ready     []string `json:"ready"`
	Expects   []string `json:"expects"`
	Needs     []string `json:"needs"`
	Waits     []string `json:"waits"`
}

//go:embed operators.yaml
var operatorTable []byte

// operatorRules returns the table. A test makes sure that it is valid.
var operatorRules = sync.OnceValue(func() (rules []operatorRule) {
	if err := yaml.UnmarshalStrict(operatorTable, &rules); err != nil {
		panic(fmt.Sprintf("operators.yaml: %v", err))
	}
	return rules
})

// ruleFor returns the first rule for the kind of an object; the zero value if its operator is unknown.
func ruleFor(obj *unstructured.Unstructured, known []operatorRule) operatorRule {
	kind := obj.GroupVersionKind().GroupKind().String()
	if i := slices.IndexFunc(known, func(rule operatorRule) bool { return rule.covers(kind) }); i >= 0 {
		return known[i]
	}
	return operatorRule{}
}

// pausedReason says why an object stays as it is until somebody acts, and so counts as ready; empty if it does not.
// Besides a pause, that is any reason from the rule's expressions under "ready".
func (r operatorRule) pausedReason(obj *unstructured.Unstructured) string {
	if isPaused(obj) {
		return "it is paused"
	}
	return firstReason(r.Ready, obj)
}

// notReadyReason returns the reason of the rule, or else that of the general rules.
func (r operatorRule) notReadyReason(obj *unstructured.Unstructured) notReadyReason {
	if message := r.waitMessage(obj); message != "" {
		return notReadyReason{"the rule for " + r.Operator, message}
	}
	if r.Alone {
		// The entry in operators.yaml turns off the general rules for this kind.
		return notReadyReason{}
	}
	return byConventions(obj)
}

// covers reports whether the rule is for a kind, which is given as Kind.group.
func (r operatorRule) covers(kind string) bool {
	return slices.ContainsFunc(r.Kinds, func(pattern string) bool {
		matched, _ := path.Match(pattern, kind)
		return matched
	})
}

// waitMessage says why an object is not ready by the rule; empty if it is. Needs are conditions that must be true, and
// Waits are expressions that give reasons to wait. An expression that cannot be evaluated gives none, because
// another version of the operator may have other fields.
func (r operatorRule) waitMessage(obj *unstructured.Unstructured) string {
	for _, name := range r.Needs {
		if result := ofCondition(obj, name); result.State != Ready {
			return result.Message
		}
	}
	if message := firstReason(r.Waits, obj); message != "" {
		return withOperatorMessage(obj, message)
	}
	return ""
}

// firstReason returns the first result of some expressions that is not empty.
func firstReason(expressions []string, obj *unstructured.Unstructured) string {
	for _, expression := range expressions {
		if reason := reasonsOf(expression, obj); reason != "" {
			return reason
		}
	}
	return ""
}
