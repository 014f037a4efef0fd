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
  description = "Namespace of the web server. The provider creates it if it does not exist."
  type        = string
  default     = "drift"
}

variable "tag" {
  description = "The tag of the web server's image."
  type        = string
  default     = "3.9"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "web" {
  name      = "web"
  namespace = var.namespace
  source    = { directory = "${path.module}/manifests" }

  # Fields that somebody adds with kubectl count as drift.
  reconcile_policy = "Exact"

  post_build {
    substitute = { TAG = var.tag }
  }
}
