variable "connection" { default = {} }
variable "registries" { default = null }
variable "release" { default = {} }

provider "helm" {
  kubernetes = {
    host = "https://cluster.example"
    exec = { api_version = "client.authentication.k8s.io/v1", command = "login", args = ["--quiet"] }
  }
  registries = [{ url = "oci://registry.example", username = "robot", password = "not-a-real-one" }]
}

provider "helm" {
  alias      = "any"
  kubernetes = var.connection
  registries = var.registries
}

provider "helm" {
  alias = "unused"
}

resource "helm_release" "database" {
  name      = "database"
  namespace = "shop"
  chart     = "oci://registry.example/charts/database"
  timeouts  = { create = "30m", read = "1m" } # 1. it restores a backup

  set = [
    { name = "replicas", value = 3 }, # 2. a quorum
  ]
}

resource "helm_release" "any" {
  provider = helm.any
  for_each = toset(["a", "b"])

  name             = each.key
  namespace        = try(var.release.namespace, helm_release.database.metadata.namespace)
  chart            = "app"
  repository       = try(var.release.repository, "")
  version          = try(var.release.version, null)
  skip_crds        = try(var.release.skip_crds, null)
  timeout          = try(var.release.timeout, null)
  wait             = try(var.release.wait, false)
  atomic           = try(var.release.atomic, false)
  take_ownership   = try(var.release.take_ownership, false)
  disable_webhooks = try(var.release.disable_webhooks, false)
  values           = [yamlencode({ database = helm_release.database.id })]
}

output "status" {
  value = { for key, release in helm_release.any : key => release.status }
}
