package acceptance

import "testing"

func TestAccPoliciesInAnySpelling(t *testing.T) {
	s := newStory(t, "lettercase")
	s.files(onceChart)
	s.chart(`values = { tag = "1" }`, `wait = "applied"`, `on_not_ready = "Error"`, `delete_policy = "orphan"`,
		`update_policy = "recreate-if-immutable"`, `adoption_policy = "IfUnowned"`)
	s.file("outputs.tf", `output "policy" { value = component.web.delete_policy }`)
	s.expectSays(s.apply(), `policy = "orphan"`)
	if status := s.web().Status; status != "Applied" {
		t.Errorf("the status is %s", status)
	}
	s.removeFile("outputs.tf")
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")

	s.chart(`values = { tag = "1" }`, `wait = "Applied"`, `on_not_ready = "ERROR"`, `delete_policy = "ORPHAN"`,
		`update_policy = "RecreateIfImmutable"`, `adoption_policy = "if-unowned"`)
	s.expectEmptyPlan()

	s.removeFile("terraform.tfstate")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
	s.expectEmptyPlan()

	s.destroy()
	s.expectExists(onceTool, onceExtra)
}
