terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "log_level" {
  description = "Log level of the shop."
  type        = string
  default     = "info"
}

locals {
  source    = { directory = "${path.module}/manifests" }
  variables = { log_level = var.log_level }
}

resource "component" "shop" {
  name      = "shop"
  namespace = "shop"
  source    = local.source

  post_build {
    substitute = local.variables
  }

  export = {
    address = { object = "Service/shop/web", field = "/spec/clusterIP" }
  }
}

output "url" {
  description = "URL of the shop inside the cluster."
  value       = "http://${component.shop.exports.address}:8080"
}

output "manifests" {
  description = "Inputs of the rendering, for tests/render.tftest.hcl."
  value       = { source = local.source, variables = local.variables }
}
