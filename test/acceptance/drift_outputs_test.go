package acceptance

import "testing"

// "Detect drift" and a note of component-migrate say which outputs make the plan after a change exit with 2.
func TestAccWhichOutputsSettle(t *testing.T) {
	const settling = `output "settling" { value = [nonsensitive(component.web.changes), component.web.status, component.web.revision] }`
	s := newStory(t, "outputs")
	s.files(oneMap)
	s.component()
	s.file("settling.tf", settling)
	s.apply()

	s.file("unsettled.tf", `
output "overview" { value = component.web.what_changes }
output "fields" { value = component.web.details }
output "whole" {
  value     = component.web
  sensitive = true
}
`)
	s.replace("manifests/app.yaml", "first", "second")
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")
	said := s.plan()
	s.expectSays(said, "Changes to Outputs:", "- overview =", "- fields =", "~ whole = (sensitive value)")
	s.expectOmits(said, "settling", "will be updated")

	// Each apply of a story ends with an empty plan.
	s.removeFile("unsettled.tf")
	s.replace("manifests/app.yaml", "second", "third")
	s.apply()
}

func TestAccAnOutputOfTheObjectListSettlesLate(t *testing.T) {
	s := newStory(t, "listed")
	s.files(oneMap)
	s.component()
	s.file("output.tf", `output "listed" { value = component.web.object_list }`)
	s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve")

	said := s.plan()
	s.expectSays(said, "Changes to Outputs:", "listed =")
	s.expectOmits(said, "will be updated")
	s.apply()
}
