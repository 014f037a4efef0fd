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
  description = "Namespace of both components. The provider creates it if it does not exist."
  type        = string
  default     = "platform-and-shop"
}

variable "release" {
  description = "The release of the shop."
  type        = string
  default     = "3.9"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

# This component can also be in the Terraform configuration of another team.
resource "component" "platform" {
  name      = "platform"
  namespace = var.namespace

  source = {
    files = { "platform.yaml" = file("${path.module}/platform.yaml") }
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace
  source    = { directory = "${path.module}/shop" }

  # The first installation waits until the platform is ready. Later applies do not.
  prerequisites = ["${var.namespace}/platform"]

  # The apply does not wait for the exporter. Use this attribute if you cannot annotate the objects of a source.
  ready_when = { "Deployment.apps/*/exporter" = "true" }

  post_build {
    substitute = {
      namespace = var.namespace
      release   = var.release
    }
  }
}
