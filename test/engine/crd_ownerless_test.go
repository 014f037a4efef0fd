package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestAnUnrelatedUpdateDoesNotDowngradeASharedDefinition(t *testing.T) {
	t.Parallel()
	s := afterNewerOwner(t, tools(", tls: {type: boolean}", "a"), tools("", "b"))
	before := s.versions(sharedDefinition)
	for _, name := range []string{"x", "z"} {
		s.write(tools("", "b") + "\n---\n" + configMap(name))
		s.wantNoWarning()
		s.mustApply()
		s.compare(before, s.versions(sharedDefinition))
	}
}

func TestANewerDefinitionWithoutAnOwnerLacksAField(t *testing.T) {
	t.Parallel()
	release := func(version, field, annotation string) string {
		return strings.NewReplacer(
			"annotations: {", "annotations: {"+annotation+"example.com/bundle-version: "+version+", ",
			"MORE", field,
		).Replace(toolType)
	}
	const tls, legacy = ", tls: {type: boolean}", ", legacy: {type: boolean}"
	for name, test := range map[string]struct {
		follow func(*story)
		field  string
	}{
		"a newer manifest adopts it": {func(s *story) { s.write(release("v4.0.0", legacy, "")) }, "legacy"},
		"Always downgrades it":       {func(s *story) { s.component.Defaults.Adoption = component.AdoptAlways }, "legacy"},
		"if-absent leaves it": {
			func(s *story) {
				s.write(release("v2.0.0", legacy, "terraform-provider-component/reconcile-policy: if-absent, "))
			}, "tls",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := afterNewerOwner(t, release("v3.0.0", tls, ""), release("v1.0.0", "", ""))
			s.write(release("v2.0.0", legacy, ""))
			_, err := s.plan()
			s.wantError(err, "it is newer than its manifest", ".spec.legacy is missing", "reconcile-policy: if-absent", `adoption_policy = "Always"`)
			test.follow(s)
			s.mustApply()
			s.wantSays(fmt.Sprint(s.mustLive(sharedDefinition).Object["spec"]), test.field+":")
		})
	}
}
