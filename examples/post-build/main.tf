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
  default     = "post-build"
}

variable "image_tag" {
  description = "The version of the shop to run."
  type        = string
  default     = "3.9"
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
    directory = "${path.module}/manifests"
  }

  # Changes the manifests of the shop without editing them.
  post_build {
    substitute = {
      HOST     = "shop.example.com"
      REPLICAS = "2"
    }

    patch {
      target {
        kind = "Deployment"
      }
      patch = <<-YAML
        - op: add
          path: /spec/template/spec/priorityClassName
          value: system-cluster-critical
      YAML
    }

    image {
      name     = "registry.example.com/shop"
      new_name = "mirror.example.org/shop"
      new_tag  = var.image_tag
    }
  }
}
