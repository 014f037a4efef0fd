terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "namespace" {
  description = "Namespace of the shop."
  type        = string
}

variable "values" {
  description = "Chart values that override the module's defaults."
  type        = any
  default     = {}
}

variable "password_revision" {
  description = "Change it for a new password."
  type        = number
  default     = 1
}

locals {
  source = { helm_chart = { path = "${path.module}/chart" } }
  values = [
    { replicas = 2, image = { tag = "1.28" } },
    var.values,
  ]
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace
  source    = local.source
  values    = local.values

  regenerate = { "Secret/*/login" = var.password_revision }

  post_build {
    config_hash = true # restarts the pods for a new password
  }

  export = {
    address = { object = "Service/${var.namespace}/shop", field = "/spec/clusterIP" }
  }
}
