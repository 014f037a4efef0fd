package engine_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// The user of a chart cannot annotate its objects, so the error has a patch that works as it is printed.
func TestAdviceForAChartIsAPatch(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const frozen = "{apiVersion: v1, kind: ConfigMap, metadata: {name: frozen, namespace: NAMESPACE}, immutable: true, data: {k: one}}"
	s := r.chartStory("c", frozen)
	s.mustApply()
	s.template(strings.Replace(frozen, "one", "two", 1))
	_, err := s.plan()
	r.wantError(err, "post_build {")
	advised := regexp.MustCompile(`(?s)yamlencode\((.*)\)`).FindStringSubmatch(err.Error())
	if advised == nil {
		t.Fatalf("the error has no patch: %v", err)
	}
	asYAML := strings.NewReplacer(" = ", ": ", "{\n", "{", "\n", ",").Replace(advised[1])
	s.component.PostBuild = &component.PostBuild{Patches: []component.Patch{{Patch: asYAML}}}
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/frozen data.k": "two"})
}
