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
  default     = "patch"
}

variable "pull_secret" {
  description = "Name of the Secret with which pods of the namespace pull their images."
  type        = string
  default     = "registry"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "defaults" {
  name      = "defaults"
  namespace = var.namespace

  source = {
    files = {
      "account.yaml" = templatefile("${path.module}/account.yaml", { pull_secret = var.pull_secret })
    }
  }
}

output "objects" {
  value = keys(nonsensitive(component.defaults.objects))
}
