package engine_test

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestAGeneratedSecretGetsItsVariables(t *testing.T) {
	t.Parallel()
	encoded := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	s := newRig(t).story("c", "")
	s.component.Source = source.Files{"kustomization.yaml": `
generatorOptions: {disableNameSuffixHash: true}
secretGenerator:
- {name: login, literals: ["password=${PASSWORD}"]}
- {name: other, literals: ["password=a$$b${c}"]}`}

	s.component.PostBuild = &component.PostBuild{}
	s.component.Unresolved = []string{"PASSWORD"}
	unknown := s.mustPlan().Preview.Desired
	s.compare(true, unknown.IsUnresolved(s.place("Secret/NAMESPACE/login")))
	s.compare(false, unknown.IsUnresolved(s.place("Secret/NAMESPACE/other")))

	s.component.Unresolved = nil
	for _, password := range []string{"plum-Otter-71", "lime-Heron-38"} {
		s.component.PostBuild = &component.PostBuild{Substitute: map[string]string{"PASSWORD": password}}
		shown := s.plannedDetails() + s.planWarnings()
		s.mustApply()
		s.wantOmits(shown+fmt.Sprint(s.prior.Objects, s.prior.Changes), password, encoded(password))
		s.wantFields(map[string]any{"Secret/login data.password": encoded(password), "Secret/other data.password": encoded("a$$b${c}")})
	}
}
