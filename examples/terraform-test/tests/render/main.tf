# Renders the objects without a cluster. Only the tests call this module, so real plans do not depend on it.
terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "manifests" {
  description = "Output of the tested module."
  type        = any
}

data "component_render" "shop" {
  name      = "shop"
  namespace = "shop"
  source    = var.manifests.source

  post_build {
    substitute = var.manifests.variables
  }
}

output "objects" {
  description = "Objects of the shop."
  value       = { for id, text in data.component_render.shop.objects : id => jsondecode(text) }
}
