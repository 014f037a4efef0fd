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
  default     = "templates"
}

variable "log_level" {
  description = "Log level of the shop."
  type        = string
  default     = "info"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace

  source = {
    directory = "${path.module}/manifests"
  }

  values = {
    logLevel = var.log_level
  }
}
