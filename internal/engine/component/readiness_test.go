package component

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

func TestRulesByKind(t *testing.T) {
	rules := map[string]string{"*.shop.example": "a", "Cart.*.example": "b"}
	for kind, want := range map[string]status.ProviderRules{
		"Cart.shop.example":  {ReadyWhen: "(a) && (b)", FailedWhen: "(a) || (b)"},
		"Order.shop.example": {ReadyWhen: "a", FailedWhen: "a"},
		"Deployment.apps":    {},
	} {
		if diff := cmp.Diff(want, Readiness{ReadyWhen: rules, FailedWhen: rules}.For(schema.ParseGroupKind(kind))); diff != "" {
			t.Errorf("%s: %s", kind, diff)
		}
	}
}

func TestCheckKindCondition(t *testing.T) {
	for c, valid := range map[[2]string]bool{
		{"Cart.shop.example", "true"}:     true,
		{"Cart.shop.example/a/b", "true"}: false,
		{"Ca*.shop.example", "true"}:      false,
		{"Cart.shop.example", "objct.a"}:  false,
	} {
		if err := CheckKindCondition(c[0], c[1]); (err == nil) != valid {
			t.Errorf("%q: the error is %v", c, err)
		}
	}
}

func TestStoppedFieldsAreNotIgnored(t *testing.T) {
	content := map[string]any{"spec": map[string]any{"a": 1, "template": map[string]any{"b": 1, "selector": map[string]any{"c": 1}}}}
	for pattern, want := range map[string][]string{
		"/spec":                     {"/spec/a", "/spec/template/b"},
		"/spec/*/b":                 {"/spec/*/b"},
		"/spec/template/selector/*": nil,
	} {
		if diff := cmp.Diff(want, excludeField(content, []string{pattern}, "/spec/template/selector")); diff != "" {
			t.Errorf("%s: %s", pattern, diff)
		}
	}
}
