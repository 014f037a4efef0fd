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
  default     = "waves-migration"
}

variable "release" {
  description = "The release of the application to run."
  type        = string
  default     = "3.9"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "app" {
  name      = "app"
  namespace = var.namespace

  source = {
    files = {
      for file in fileset("${path.module}/manifests", "*.yaml") :
      file => templatefile("${path.module}/manifests/${file}", { release = var.release })
    }
  }

  # A migration can take longer than the default of ten minutes.
  ready_timeout = "20m"
}

output "objects" {
  value = keys(nonsensitive(component.app.objects))
}
