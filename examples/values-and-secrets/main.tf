terraform {
  required_version = ">= 1.11" # ephemeral variables and write-only attributes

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
  default     = "values-and-secrets"
}

variable "log_level" {
  description = "Log level of the shop."
  type        = string
  default     = "info"
}

variable "api_token" {
  description = "The token with which the shop calls its payment service."
  type        = string
  default     = "not-a-real-token"
  sensitive   = true
}

variable "database_password" {
  description = "The password of the database. Terraform does not store it."
  type        = string
  default     = "not-a-real-password"
  ephemeral   = true
}

variable "database_password_revision" {
  description = "Number to increase with each new password."
  type        = number
  default     = 1
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

# Values of the platform team for all applications in this namespace.
resource "component" "platform" {
  name      = "platform"
  namespace = var.namespace
  source = {
    files = {
      "values.yaml" = file("${path.module}/platform.yaml")
    }
  }
}

resource "component" "shop" {
  name       = "shop"
  namespace  = var.namespace
  depends_on = [component.platform]

  source = {
    helm_chart = { path = "${path.module}/chart" }
  }

  values_files = ["values-production.yaml"]

  values_from {
    kind = "ConfigMap"
    name = "platform-values"
  }

  values = {
    logLevel = var.log_level
  }

  values_from {
    kind        = "ConfigMap"
    name        = "platform-values"
    key         = "database-host"
    target_path = "database.host"
  }

  sensitive_values = yamlencode({
    apiToken = var.api_token
  })

  values_wo = {
    database = { password = var.database_password }
  }
  values_wo_revision = var.database_password_revision
}

output "status" {
  value = component.shop.status
}
