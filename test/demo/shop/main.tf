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
}

variable "namespace" {
  description = "Namespace of the shop."
  type        = string
}

variable "release" {
  description = "The version of the shop to run."
  type        = string
  default     = "3.9"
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
    helm_chart = { path = "${path.module}/chart" }
  }

  values = { release = var.release }
}
