package acceptance

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Another source that gives the same objects is an update that writes none of them, and after which
// nothing is left to do.
func TestAccComponentAnotherSourceOfTheSameObjects(t *testing.T) {
	testneed.Slow(t)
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
