package acceptance

import "testing"

// Another source that gives the same objects is an update that writes none of them, and after which
// nothing is left to do.
func TestAccComponentAnotherSourceOfTheSameObjects(t *testing.T) {
	s := newStory(t, "source")
	const app = `
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {terraform-provider-component/reconcile-policy: once}}
data: {LOG_LEVEL: info}
`
	s.file("manifests/app.yaml", app)
	s.component()
	s.apply()
	before := s.versions()

	s.file("copy/app.yaml", app)
	s.file("main.tf", webComponent(`source = { directory = "./copy" }`))
	s.apply()
	s.expectVersions("a copy of the directory", before)

	s.file("copy/app.yaml", "# The settings of the shop.\n"+app)
	s.expectEmptyPlan()
	s.file("main.tf", webComponent(`source = { directory = "./copy" }`, `ready_timeout = "9m"`))
	s.apply()
	s.expectVersions("a comment and another setting", before)

	s.file("main.tf", webComponent(`source = { files = { "app.yaml" = file("./copy/app.yaml") } }`))
	s.apply()
	s.expectVersions("the files themselves", before)

	s.replace("copy/app.yaml", "LOG_LEVEL: info", "LOG_LEVEL: debug")
	s.apply()
	s.expectVersions("a manifest that is applied once", before)
	s.destroy()
}

// A saved plan adopts nothing that somebody has put in the place of an object since.
func TestAccComponentSavedPlanAdoptsNothing(t *testing.T) {
	s := newStory(t, "saved")
	s.file("manifests/app.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {LOG_LEVEL: info}\n")
	s.component()
	s.apply()
	s.replace("manifests/app.yaml", "LOG_LEVEL: info", "LOG_LEVEL: debug")
	s.plan("-out=saved.tfplan")
	s.delete("ConfigMap/NAMESPACE/settings")
	s.create(map[string]any{
		"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "settings", "namespace": s.namespace},
		"data": map[string]any{"foreign": "value"},
	})
	said := s.terraform(failure, "apply", "-no-color", "-input=false", "saved.tfplan")
	s.expectSays(said, "Object no longer belongs to the component", "ConfigMap/NAMESPACE/settings",
		"The object was not changed. Run terraform plan again")
	if got := s.field("ConfigMap/NAMESPACE/settings", "data", "foreign"); got != "value" {
		s.Errorf("the object of somebody else was changed: %v", got)
	}
	s.expectSays(s.apply(), "1 existing object will be adopted")
	s.destroy()
}
