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

// operatorRule says when objects of an operator are not ready; see operators.yaml.
type operatorRule struct {
	Operator string   `json:"operator"`
	Kinds    []string `json:"kinds"`
	Alone    bool     `json:"alone"`
	Needs    []string `json:"needs"`
	Waits    []string `json:"waits"`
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

// byOperator returns the objection of the first rule for the kind of an object, or else that of the
// general rules.
func byOperator(obj *unstructured.Unstructured, known []operatorRule) objection {
	kind := obj.GroupVersionKind().GroupKind().String()
	i := slices.IndexFunc(known, func(rule operatorRule) bool { return rule.covers(kind) })
	if i < 0 {
		return byConventions(obj)
	}
	if message := known[i].missing(obj); message != "" {
		return objection{"the rule for " + known[i].Operator, message}
	}
	if known[i].Alone {
		return objection{}
	}
	return byConventions(obj)
}

func (r operatorRule) covers(kind string) bool {
	return slices.ContainsFunc(r.Kinds, func(pattern string) bool {
		matched, _ := path.Match(pattern, kind)
		return matched
	})
}

// missing says why an object is not ready; empty if it is. An expression that cannot be evaluated does
// not wait, because another version of the operator may have other fields.
func (r operatorRule) missing(obj *unstructured.Unstructured) string {
	for _, name := range r.Needs {
		if result := ofCondition(obj, name); result.State != Ready {
			return result.Message
		}
	}
	for _, expression := range r.Waits {
		if message := reasonsOf(expression, obj); message != "" {
			return withOperatorMessage(obj, message)
		}
	}
	return ""
}
