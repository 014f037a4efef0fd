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
  description = "Namespace of the shop. The provider creates it if it does not exist."
  type        = string
  default     = "flux-source"
}

variable "replicas" {
  description = "How many pods the shop has."
  type        = number
  default     = 1
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace

  # The GitRepository is in the namespace of the component. For another one, set namespace.
  source = {
    flux = {
      kind = "GitRepository"
      name = "shop"
    }
  }
  path = "deploy"

  post_build {
    substitute = { REPLICAS = var.replicas }
  }
}
