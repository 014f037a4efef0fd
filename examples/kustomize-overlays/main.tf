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
  description = "Namespace of the application. The provider creates it if it does not exist."
  type        = string
  default     = "kustomize-overlays"
}

variable "environment" {
  description = "The overlay to build: staging or production."
  type        = string
  default     = "staging"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "api" {
  name      = "api"
  namespace = var.namespace

  # The source contains the base, too, because the overlay needs it. path names the overlay.
  source = {
    directory = "${path.module}/app"
  }
  path = "overlays/${var.environment}"
}

output "objects" {
  value = keys(nonsensitive(component.api.objects))
}
