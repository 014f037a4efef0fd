terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "kubeconfig" {
  description = "Path of the kubeconfig of the cluster."
  type        = string
  default     = "~/.kube/config"
}

variable "namespace" {
  description = "Prefix of the namespaces."
  type        = string
  default     = "team"
}

variable "tenants" {
  description = "The teams, and how many pods each of them may run."
  type        = map(object({ pods = number }))
  default = {
    red  = { pods = 20 }
    blue = { pods = 50 }
  }
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "tenant" {
  for_each = var.tenants

  name      = "tenant"
  namespace = "${var.namespace}-${each.key}"

  source = {
    files = {
      "namespace.yaml" = yamlencode({
        apiVersion = "v1"
        kind       = "Namespace"
        metadata   = { name = "${var.namespace}-${each.key}" }
      })
      "quota.yaml" = yamlencode({
        apiVersion = "v1"
        kind       = "ResourceQuota"
        metadata   = { name = "pods" }
        spec       = { hard = { pods = tostring(each.value.pods) } }
      })
    }
  }
}
