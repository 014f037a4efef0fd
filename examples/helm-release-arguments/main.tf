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
  default     = "helm-release-arguments"
}

variable "set" {
  description = "Single values, as for helm_release."
  type        = list(object({ name = string, value = string, type = optional(string) }))
  default     = []
}

variable "api_token" {
  description = "The token with which the shop calls its payment service."
  type        = string
  default     = "not-a-real-token"
  sensitive   = true
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace
  source    = { helm_chart = { path = "${path.module}/chart" } }

  values        = [file("${path.module}/values.yaml")]
  set           = var.set
  set_list      = [{ name = "zones", value = ["north", "south"] }]
  set_sensitive = [{ name = "apiToken", value = var.api_token }]
}

output "app_version" {
  value = component.shop.app_version
}

output "notes" {
  value     = component.shop.chart_notes
  sensitive = true
}
