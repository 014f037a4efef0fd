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
  default     = "config-hash"
}

variable "currency" {
  description = "The currency of the prices in the shop."
  type        = string
  default     = "EUR"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace
  source    = { directory = "${path.module}/manifests" }

  post_build {
    substitute = { CURRENCY = var.currency }

    # Workloads restart when a ConfigMap or a Secret that they use changes.
    config_hash = true
  }
}
