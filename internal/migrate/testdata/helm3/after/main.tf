terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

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

provider "component" {
  kubernetes {
    host = "https://cluster.example"

    exec {
      api_version = "client.authentication.k8s.io/v1"
      command     = "login"
      args        = ["--quiet"]
    }
  }

  registry {
    url      = "oci://registry.example"
    username = "robot"
    password = "not-a-real-one"
  }
}

provider "helm" {
  alias      = "any"
  kubernetes = var.connection
  registries = var.registries
}

provider "component" {
  alias = "any"

  kubernetes {
    host                     = try(var.connection.host, null)
    config_path              = try(var.connection.config_path, null)
    config_paths             = try(var.connection.config_paths, null)
    config_context           = try(var.connection.config_context, null)
    config_context_auth_info = try(var.connection.config_context_auth_info, null)
    config_context_cluster   = try(var.connection.config_context_cluster, null)
    cluster_ca_certificate   = try(var.connection.cluster_ca_certificate, null)
    client_certificate       = try(var.connection.client_certificate, null)
    client_key               = try(var.connection.client_key, null)
    token                    = try(var.connection.token, null)
    username                 = try(var.connection.username, null)
    password                 = try(var.connection.password, null)
    insecure                 = try(var.connection.insecure, null)
    tls_server_name          = try(var.connection.tls_server_name, null)
    proxy_url                = try(var.connection.proxy_url, null)

    dynamic "exec" {
      for_each = try(var.connection.exec, null)[*]
      content {
        api_version = try(exec.value.api_version, null)
        command     = try(exec.value.command, null)
        args        = try(exec.value.args, null)
        env         = try(exec.value.env, null)
      }
    }
  }

  dynamic "registry" {
    for_each = coalesce(var.registries, [])
    content {
      url      = try(registry.value.url, null)
      username = try(registry.value.username, null)
      password = try(registry.value.password, null)
    }
  }
}

provider "helm" {
  alias = "unused"
}

resource "component" "database" {
  name      = "database"
  namespace = "shop"
  source = {
    helm_chart = {
      name = "oci://registry.example/charts/database"
    }
  }
  timeouts {
    create = "30m"
  } # 1. it restores a backup

  set = [
    { name = "replicas", value = 3 }, # 2. a quorum
  ]
}

moved {
  from = helm_release.database
  to   = component.database
}

resource "component" "any" {
  provider = component.any
  for_each = toset(["a", "b"])

  name      = each.key
  namespace = try(var.release.namespace, component.database.namespace)
  source = {
    helm_chart = {
      name       = "app"
      repository = try(var.release.repository, "")
      version    = try(var.release.version, null)
    }
  }
  skip_crds       = try(var.release.skip_crds, null)
  ready_timeout   = "${coalesce(try(var.release.timeout, null), 300)}s"
  wait            = try(var.release.wait, false) || try(var.release.atomic, false) ? "Ready" : "Applied"
  on_not_ready    = try(var.release.atomic, false) ? "rollback" : "error"
  adoption_policy = try(var.release.take_ownership, false) ? "Always" : "IfUnowned"
  skip_hooks      = try(var.release.disable_webhooks, false)
  values          = [yamlencode({ database = component.database.name })]
}

moved {
  from = helm_release.any
  to   = component.any
}

output "status" {
  value = { for key, release in component.any : key => (contains(["Ready", "Applied"], release.status) ? "deployed" : lower(release.status)) }
}
