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
  default     = "encrypted-source"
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

  decryption {
    age_keys = [file("${path.module}/example.agekey")]
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace

  source = {
    directory = "${path.module}/manifests"
  }

  # Decrypts files with the keys of the provider.
  decryption {}

  post_build {
    substitute = { LOG_LEVEL = var.log_level }
  }
}
