package acceptance

import (
	"strings"
	"testing"
)

const typedResources = `
resource "kubernetes_namespace" "shop" {
  metadata { name = "NAMESPACE" }
}

resource "kubernetes_persistent_volume_claim_v1" "data" {
  metadata {
    name      = "data"
    namespace = kubernetes_namespace.shop.id
  }
  spec {
    access_modes = ["ReadWriteOnce"]
    resources { requests = { storage = "1Gi" } }
  }
}

resource "kubernetes_secret_v1" "login" {
  metadata {
    name      = "login"
    namespace = kubernetes_namespace.shop.id
  }
  data = { password = "tiger-of-the-shop" }
}

resource "kubernetes_deployment_v1" "web" {
  metadata {
    name      = "web"
    namespace = kubernetes_namespace.shop.id
  }
  spec {
    selector { match_labels = { app = "web" } }
    template {
      metadata { labels = { app = "web" } }
      spec {
        container {
          name  = "web"
          image = "registry.example/web:1"
        }
      }
    }
  }
}

resource "kubernetes_labels" "account" {
  api_version = "v1"
  kind        = "ServiceAccount"
  metadata {
    name      = "default"
    namespace = kubernetes_deployment_v1.web.metadata[0].namespace
  }
  labels = { team = "shop" }
}
`

const successorsOfTypedResources = `
-- namespace/namespace.yaml --
{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE}}
-- login/secret.yaml --
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: tiger-of-the-shop}}
-- manifests/account.yaml --
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, labels: {team: shop}, annotations: {terraform-provider-component/update-policy: patch}}
-- others.tf --
resource "component" "other" {
  for_each  = toset(["namespace", "login"])
  name      = each.key
  namespace = "NAMESPACE"
  source    = { directory = "./${each.key}" }
}
`

func TestAccTypedResourcesBecomeComponents(t *testing.T) {
	moved := func(from, to string) string { return "moved {\n  from = " + from + "\n  to = " + to + "\n}\n" }
	removed := func(from string) string {
		return "removed {\n  from = " + from + "\n  lifecycle { destroy = false }\n}\n"
	}
	s := newStory(t, "typed")
	s.configureKubernetes()
	s.file("main.tf", typedResources)
	s.terraform(0, approved...)
	objects := s.uids("Namespace/NAMESPACE", "PersistentVolumeClaim/NAMESPACE/data", "Secret/NAMESPACE/login",
		"Deployment.apps/NAMESPACE/web", "ServiceAccount/NAMESPACE/default")
	pods := s.pods()

	// The user forgets the former resources.
	s.files(oneDeployment + successorsOfTypedResources)
	s.file("manifests/claim.yaml", claimManifest("data"))
	s.component()
	said := s.plan()
	s.expectSays(said, "5 to destroy", "Namespace/NAMESPACE written by Terraform", "PersistentVolumeClaim/NAMESPACE/data written by Terraform",
		"destroying that resource deletes the object", "removed block with destroy = false")
	s.expectOmits(said, "no owner", "not deleted")

	s.file("moved.tf", moved("kubernetes_labels.account", "component.web"))
	s.expectSays(s.refused(), "kubernetes_labels", "destroy = false", "terraform-provider-component/update-policy: patch")

	s.file("moved.tf", strings.Join([]string{
		moved("kubernetes_namespace.shop", `component.other["namespace"]`),
		moved("kubernetes_secret_v1.login", `component.other["login"]`),
		moved("kubernetes_deployment_v1.web", "component.web"),
		removed("kubernetes_persistent_volume_claim_v1.data"),
		removed("kubernetes_labels.account"),
	}, "\n"))
	said = s.apply()
	s.expectSays(said, "0 to add, 3 to change, 0 to destroy")
	s.expectOmits(said, "tiger-of-the-shop")
	s.expectSame(objects)
	s.expectPods(pods)
	s.expectPrinted("shop", "ServiceAccount/NAMESPACE/default", "metadata", "labels", "team")
	s.expectSilence()
}
