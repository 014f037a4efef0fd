package acceptance

import (
	"fmt"
	"strings"
	"testing"
)

// unknownRole configures a component with the variable ROLE, which is unknown in the next plan. Its value only
// changes with role.
func (s *story) unknownRole(configure func(more ...string), role string, run int, more ...string) {
	s.Helper()
	s.file("role.tf", fmt.Sprintf("resource \"terraform_data\" \"role\" {\n  input = %q\n  triggers_replace = %d\n}\n", role, run))
	configure(append(more, "post_build {\n    substitute = { ROLE = terraform_data.role.output }\n  }")...)
}

// Each apply also shows that Terraform's second plan, which knows the variable, has the same text.
func TestAccPlanKnowsItsDetailsBesideAnUnusedVariable(t *testing.T) {
	s := newStory(t, "unusedrole")
	s.file("manifests/all.yaml", settingsWith("a: a")+"---"+drawnSettings("old", "1"))
	s.unknownRole(s.component, "a", 1)
	s.terraform(0, approved...)

	s.file("manifests/all.yaml", settingsWith("a: b")+"---"+drawnSettings("new", "1"))
	s.unknownRole(s.component, "b", 2)
	s.expectDetails(s.applyApproved(),
		"ConfigMap/NAMESPACE/new: to add",
		"ConfigMap/NAMESPACE/old: to delete",
		`ConfigMap/NAMESPACE/settings: .data.a: "a" -> "b"`)

	s.delete("ConfigMap/NAMESPACE/new")
	s.unknownRole(s.component, "b", 3)
	s.expectDetails(s.applyApproved(), "ConfigMap/NAMESPACE/new: deleted outside Terraform; to add")

	// Only with another value is this object applied again, so its line cannot be known.
	s.file("manifests/again.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: again, annotations: "+
		"{terraform-provider-component/reconcile-policy: on-object-or-component-change}}}")
	s.terraform(0, approved...)
	s.unknownRole(s.component, "c", 4)
	s.expectSays(s.applyApproved(), "details = (known after apply)")
}

func TestAccPlanNamesDeletionsBesideAnUnknownVariable(t *testing.T) {
	s := newStory(t, "usedrole")
	var flags, lines []string
	for team := range 12 {
		name := fmt.Sprintf("flags-of-the-team-%02d", team)
		flags = append(flags, drawnSettings(name, "1"))
		lines = append(lines, "ConfigMap/NAMESPACE/"+name+": to delete")
	}
	s.file("manifests/flags.yaml", strings.Join(flags, "---"))
	s.file("manifests/settings.yaml", settingsWith("role: '${ROLE}'"))
	s.unknownRole(s.component, "a", 1)
	s.terraform(0, approved...)

	s.file("manifests/flags.yaml", drawnSettings("new", "1"))
	s.unknownRole(s.component, "b", 2)
	said := s.applyApproved()
	s.expectSays(said, "details = (known after apply)")
	s.expectSays(warnings(said), append(lines, "ConfigMap/NAMESPACE/new: to add")...)
}

// No object uses the variable, but its value decides whether the hook runs.
func TestAccPlanLeavesAHookToAnUnknownVariable(t *testing.T) {
	const hook = "Job.batch/NAMESPACE/migrate"
	s := newStory(t, "hookrole")
	s.writeScalableChart()
	s.file("chart/templates/old.yaml", "{{ if .Values.old }}"+drawnSettings("old", "1")+"{{ end }}")
	const values = "values = { tag = 1, replicas = 1, old = true }"
	s.unknownRole(s.chart, "a", 1, values)
	s.terraform(0, approved...)

	firstRun := s.uids(hook)
	s.unknownRole(s.chart, "a", 2, values)
	s.applyApproved()
	s.expectSame(firstRun)

	s.unknownRole(s.chart, "b", 3, values)
	s.expectSays(s.applyApproved(), "details = (known after apply)", "pre-upgrade hook: "+hook)
	s.expectOther(firstRun)

	s.unknownRole(s.chart, "c", 4, "values = { tag = 2, replicas = 1 }")
	s.expectSays(warnings(s.applyApproved()), "ConfigMap/NAMESPACE/old: to delete", "Deployment.apps/NAMESPACE/web: restarts 1 pod")
}
