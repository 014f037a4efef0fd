package send

import (
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestVariablesGetTheTypeThatARefusalDemands(t *testing.T) {
	for name, c := range map[string]struct {
		manifest, text, refusal, want string
		requests                      int
	}{
		"a number becomes a string":     {"a: 80", "80", ".spec.a: expected string, got", "a: '80'", 2},
		"the string keeps its spelling": {"a: 1.10", "1.10", ".spec.a: expected string, got", "a: '1.10'", 2},
		"a string becomes a number":     {"a: '80'", "80", ".spec.a: expected numeric (int or float), got", "a: 80", 2},
		"a string becomes a boolean":    {"a: 'true'", "true", ".spec.a: expected boolean, got", "a: true", 2},
		"a number is no boolean":        {"a: '80'", "80", ".spec.a: expected boolean, got", "a: '80'", 1},
		"another field is refused":      {"a: 80", "80", ".spec.b: expected string, got", "a: 80", 1},
		"a patch has changed the value": {"a: 81", "80", ".spec.a: expected string, got", "a: 81", 1},
		"the type is not open":          {"a: 80", "", ".spec.a: expected string, got", "a: 80", 1},
	} {
		t.Run(name, func(t *testing.T) {
			change := updateOf(t, aDeployment, "", c.manifest)
			change.Substituted = []object.Substituted{{Pointer: "/spec/a", Text: c.text}}
			planned, refusal, requests := change.Want, invalid(c.refusal), 0
			sent, err := Converting(session.New(session.Options{}), change, func() (*unstructured.Unstructured, error) {
				requests++
				return change.Object, refusal
			})
			if requests != c.requests || !errors.Is(err, refusal) {
				t.Errorf("%d requests ended with %v", requests, err)
			}
			wantSpec(t, sent, c.want)
			wantSpec(t, planned.Object, c.manifest)
		})
	}
}
