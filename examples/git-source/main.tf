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
  default     = "git-source"
}

variable "repository" {
  description = "URL of a git repository. Its tags have the content of the folder `repository`."
  type        = string
}

variable "release" {
  description = "Tag of the release to run."
  type        = string
  default     = "v1.0.0"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }

  # A private repository needs credentials:
  #
  # registry {
  #   url      = "https://git.example.com/team"
  #   username = "robot"
  #   password = var.git_token
  # }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace

  source = {
    git = {
      url = var.repository
      tag = var.release
    }
  }
  path = "deploy"
}

output "revision" {
  description = "Tag and commit of the running release."
  value       = component.shop.artifact.revision
}
