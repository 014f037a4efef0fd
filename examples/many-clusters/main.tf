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
  description = "Namespace of the components. The provider creates it if it does not exist."
  type        = string
  default     = "regions"
}

variable "version_shown" {
  description = "What the pages say."
  type        = string
  default     = "1.0"
}

# Two additional clusters. Both blocks connect to the same one, so that you can run the example. Use your own contexts, hosts or
# Secrets.
provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }

  cluster {
    name        = "eu"
    config_path = var.kubeconfig
  }

  cluster {
    name        = "us"
    config_path = var.kubeconfig
  }
}

# One component for each cluster, with one provider.
resource "component" "page" {
  for_each  = toset(["eu", "us"])
  name      = "page-${each.key}"
  namespace = var.namespace
  cluster   = each.key

  source = {
    files = {
      "page.yaml" = yamlencode({
        apiVersion = "v1"
        kind       = "ConfigMap"
        metadata   = { name = "page-${each.key}" }
        data       = { "index.html" = "version ${var.version_shown} for ${each.key}" }
      })
    }
  }
}
