package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const rollbackManifests = `
-- manifests/app.yaml --
apiVersion: v1
kind: Secret
metadata: {name: database}
stringData: {password: former-S3cret}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {level: info}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example/web:1"}]}
`

// on_not_ready = "rollback": a failed update leaves cluster and state as they were. The plan shows it
// again, and no secret shows, be it an old or a new one.
func TestAccComponentRollback(t *testing.T) {
	testneed.In(t, testneed.Smoke)
	s := newStory(t, "rollback")
	s.files(rollbackManifests)
	s.traced()
	s.component(`on_not_ready = "rollback"`)
	s.apply()
	before := s.web()
	uids := s.uids("Secret/NAMESPACE/database", "ConfigMap/NAMESPACE/settings", "Deployment.apps/NAMESPACE/web")

	s.replace("manifests/app.yaml", "former-S3cret", "latter-S3cret")
	s.replace("manifests/app.yaml", "level: info", "level: debug")
	s.replace("manifests/app.yaml", "metadata: {labels: {app: web}}",
		"metadata: {labels: {app: web}, annotations: {cluster.test/fail: image-pull}}")
	s.file("manifests/more.yaml",
		"{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}")
	s.component(`on_not_ready = "rollback"`, `ready_timeout = "8s"`)
	planned := s.plan()
	said := s.applyFails()
	s.golden("rollback", problems(said))
	s.expectNoLeak("the apply", said, "former-S3cret", "latter-S3cret")
	s.expectNoLeakInFiles("former-S3cret", "latter-S3cret")
	s.expectSame(uids)
	s.expectState(before)
	s.expectGone("Service/NAMESPACE/web", "Secret/NAMESPACE/backup.web")
	// The plan is the same, and a warning says why the previous apply has failed.
	again, warning, _ := strings.Cut(s.plan(), "Warning: ")
	if strings.TrimSpace(withoutExplanations(again)) != strings.TrimSpace(withoutExplanations(planned)) {
		t.Errorf("the plan was\n%s\nand is\n%s", planned, again)
	}
	s.expectSays(warning,
		"An apply of component NAMESPACE/web had failed before this run", "The provider has rolled back its changes.")

	// Reverting the configuration is all there is to do.
	s.files(rollbackManifests)
	s.removeFile("manifests/more.yaml")
	s.component(`on_not_ready = "rollback"`)
	s.expectEmptyPlan()
	s.destroy()
}
