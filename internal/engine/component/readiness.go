package component

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// Readiness is what the provider's configuration says about the readiness of objects.
type Readiness struct {
	// ReadyWhen and FailedWhen are expressions in CEL. Each key is a [TypePattern].
	ReadyWhen, FailedWhen map[string]string
	// KstatusOnly turns off the provider's own rules for custom resources.
	KstatusOnly bool
}

// For returns the rules for a kind. If several patterns match, the object is ready when all conditions
// hold, and has failed when one does.
func (r Readiness) For(kind schema.GroupKind) status.ProviderRules {
	matches := func(text string) bool {
		pattern, ok := ParseTypePattern(text)
		return ok && pattern.Matches(kind)
	}
	return status.ProviderRules{
		ReadyWhen:   joinMatching(r.ReadyWhen, "&&", matches),
		FailedWhen:  joinMatching(r.FailedWhen, "||", matches),
		KstatusOnly: r.KstatusOnly,
	}
}

// joinMatching joins the expressions whose patterns match with an operator of CEL, in the order of the patterns.
func joinMatching(expressions map[string]string, operator string, matches func(pattern string) bool) string {
	var matching []string
	for _, pattern := range slices.Sorted(maps.Keys(expressions)) {
		if matches(pattern) {
			matching = append(matching, expressions[pattern])
		}
	}

	if len(matching) < 2 {
		// No expression gives an empty text, and a single one needs no parentheses.
		return strings.Join(matching, "")
	}
	return "(" + strings.Join(matching, ") "+operator+" (") + ")"
}

// CheckKindCondition reports what is wrong with a pattern of kinds or an expression.
func CheckKindCondition(pattern, expression string) error {
	// A slash means that the user has written the ID of an object or an apiVersion, which would never match.
	if _, ok := ParseTypePattern(pattern); !ok || strings.Contains(pattern, "/") {
		return fmt.Errorf("%q is not a pattern for kinds, such as Certificate.cert-manager.io or *.example.com", pattern)
	}
	return checkExpression(expression)
}

func checkExpression(expression string) error {
	if err := status.CheckReadyWhen(expression); err != nil {
		return fmt.Errorf("%q: %w", expression, err)
	}
	return nil
}
