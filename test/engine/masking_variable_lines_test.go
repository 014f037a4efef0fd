package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestEachLineOfASecretVariableIsMasked(t *testing.T) {
	t.Parallel()
	lines := []string{"Hq72LmXw0pQa", "Zr58TnBv3sKd"}
	r := newRig(t)
	r.create(fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: variables}, stringData: {KEY: %q}}", strings.Join(lines, "\n")+"\n"))
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {%s}}, data: {key: '%s'}}"
	s := r.story("c", fmt.Sprintf(manifest, "", "none"))
	s.component.PostBuild = &component.PostBuild{SubstituteFrom: []component.Reference{{Kind: "Secret", Namespace: r.namespace, Name: "variables"}}}
	s.mustApply()

	s.write(fmt.Sprintf(manifest, "", "${KEY}"))
	r.wantOmits(plannedTexts(s.mustPlan())+s.plannedDetails(), lines...)
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/a data.key": strings.Join(lines, "\n")})
	r.wantOmits(fmt.Sprint(s.prior.State), lines...)

	// The API server quotes a label that it refuses, and a log can have a single line.
	s.write(fmt.Sprintf(manifest, "key: '${KEY}'", "${KEY}"))
	_, err := s.plan()
	r.wantError(err, "metadata.labels")
	r.wantOmits(s.engine.Access().Clean(full(err)+" cannot parse "+lines[1]), lines...)
}
