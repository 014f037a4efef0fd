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
  default     = "stopped"
}

variable "night" {
  description = "If true, the shop runs no pods."
  type        = bool
  default     = false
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

  # No pods at night. Volumes, Secrets, Services and everything else stay.
  stopped = var.night
}
