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
  default     = "generated-values"
}

variable "log_level" {
  description = "Log level of the shop."
  type        = string
  default     = "info"
}

variable "new_login" {
  description = "Objects whose generated values to replace, each with any text. To replace them again, change the text."
  type        = map(string)
  default     = {}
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
    helm_chart = {
      path = "${path.module}/chart"
    }
  }

  values = {
    logLevel = var.log_level
  }

  regenerate = var.new_login
}
