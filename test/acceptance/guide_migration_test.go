package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// One release follows the guide "Migrate from helm_release" there and back. Its output comes from here.
func TestAccMigrationOfTheGuides(t *testing.T) {
	testneed.Slow(t)
	m := newMigration(t, helmProvider3)
	m.namespace = "shop" + m.suffix
	m.data.namespace = m.namespace
	m.connect()
	m.publishCreatedChart()
	m.useStage("before")
	m.terraform(0, approved...)
	m.goldenPage(plansOfTheGuide+"component-migrate.txt", m.previewMigration())
	objects, pods := m.uids("Deployment.apps/NAMESPACE/shop", "Service/NAMESPACE/shop"), m.pods()

	m.provider(`config_path = "KUBECONFIG"`)
	m.useStage("after")
	m.guide("from-helm-release", strings.ReplaceAll(m.plan(), m.repository.URL, repositoryOfTheGuides))
	m.terraform(0, approved...)
	m.expectEmptyPlan()

	m.replace("main.tf", "  values =", "  delete_policy = \"Orphan\"\n  values =")
	m.terraform(0, approved...)
	m.useStage("back")
	m.guide("return-to-helm", warnings(m.plan()))
	m.terraform(0, approved...)
	m.expectSame(objects)
	m.expectPods(pods)
}

// The command copies variables without a fallback, so a null must stop the plan instead of selecting a default.
func TestAccMigratedNullFailsThePlan(t *testing.T) {
	m := newMigration(t, helmProvider3)
	m.connect()
	m.writeChart("app", "1.0.0")
	m.file("main.tf", `
variable "namespace" { default = "NAMESPACE" }
variable "timeout" { default = 60 }
variable "wait" { default = false }

resource "helm_release" "web" {
  name      = "web"
  namespace = var.namespace
  chart     = "./charts/app"
  timeout   = var.timeout
  wait      = var.wait
}
`)
	m.install()
	m.expectSays(m.migrate(), "Converted 1 of 1")
	for values, problem := range map[string]string{
		"namespace = null": "namespace",
		`namespace = ""`:   "namespace",
		"timeout = null":   "var.timeout is null",
		"wait = null":      "var.wait is null",
	} {
		m.file("terraform.tfvars", values)
		_, failure, _ := strings.Cut(m.terraform(1, approved...), "Error: ")
		m.expectSays(failure, problem)
	}
	m.removeFile("terraform.tfvars")
	m.expectSays(m.terraform(0, approved...), "Plan: 0 to add, 1 to change, 0 to destroy", "taken over")
	m.expectEmptyPlan()
}

// The instances of a kubectl_manifest become files, as in the guide "Import what already runs".
func TestAccManifestsBecomeFiles(t *testing.T) {
	const password = "Hidden-42-of-the-shop"
	const secret = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: " + password + "}}"
	s := newStory(t, "manifests")
	s.formerly("kubectl")
	s.makeNamespace()
	s.create(s.manifests(secret)[0])
	objects := s.uids("Secret/NAMESPACE/login")
	s.file("variables.tf", `variable "documents" { default = { "/api/v1/secrets/login" = "`+secret+`" } }`)
	s.file("main.tf", "resource \"kubectl_manifest\" \"web\" {\n  for_each = var.documents\n}\n")
	s.terraform(0, approved...)

	s.file("main.tf", webComponent(`source = {
    files = { for key, body in var.documents : "${replace(key, "/", "_")}.yaml" => sensitive(body) }
  }`))
	s.file("removed.tf", "removed {\n  from = kubectl_manifest.web\n  lifecycle {\n    destroy = false\n  }\n}\n")
	said := s.apply()
	s.expectSays(said, "1 existing object will be adopted", "1 to add, 0 to change, 0 to destroy")
	s.expectNoLeak("the adoption", said, password)
	s.expectSame(objects)

	s.replace("variables.tf", password, "Another-43-for-the-shop")
	said = s.plan()
	s.expectSays(said, "0 to add, 1 to change, 0 to destroy")
	s.expectNoLeak("the next change", said, password, "Another-43-for-the-shop")
}
