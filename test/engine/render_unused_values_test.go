package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

func TestWhichKeysAChangeTries(t *testing.T) {
	t.Parallel()
	// Only a trial shows that this action reads the key.
	const computed = `{{ index .Values (print "col" "or") }}`
	const needsLookup = `{{ if and (not (lookup "v1" "Namespace" "" "NAMESPACE")) .Release.IsUpgrade }}{{ fail "not found" }}{{ end }}`
	color := []string{"color"}
	for name, test := range map[string]struct {
		template, defaults string
		edited, warns      bool
		before, after      []string
	}{
		"a new key is named":                           {warns: true, after: color},
		"a new key is tried":                           {template: computed},
		"a named key stays without a trial":            {template: computed, before: color, after: color},
		"an edited typo is named":                      {edited: true, warns: true, before: color, after: color},
		"an edited typo is tried":                      {template: computed, edited: true, before: color},
		"a key that the defaults now have leaves":      {defaults: "color: red", before: color},
		"a key that a template now has leaves":         {template: "{{ .Values.color }}", before: color},
		"a chart without lookups is tried as upgraded": {template: "{{ if .Release.IsUpgrade }}" + computed + "{{ end }}"},
		"a chart with lookups is tried as installed":   {template: needsLookup, warns: true, after: color},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", valueOf("first"))
			s.component.Values = map[string]any{"color": "blue"}
			s.mustApply()
			named := plan.ReportedUnusedValues{Keys: test.before, Applied: s.component.Content}
			if test.edited {
				s.component.Values = map[string]any{"color": "green"}
			}
			s.template(valueOf(test.template))
			s.setFile("values.yaml", "colour: red\n"+test.defaults)
			warnings, after := s.engine.UnusedValues(s.Context(), s.mustPlan(), true, named)
			s.compare(test.warns, len(warnings) > 0)
			s.compare(test.after, after)
		})
	}
}
