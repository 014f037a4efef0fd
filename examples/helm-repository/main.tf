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
  default     = "helm-repository"
}

variable "website" {
  description = "URL of the Helm repository."
  type        = string
  default     = "http://localhost:8000"
}

variable "chart_version" {
  description = "Version of the chart."
  type        = string
  default     = "1.0.0"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }

  # A private repository needs credentials:
  #
  # registry {
  #   url      = "https://charts.example.com"
  #   username = "robot"
  #   password = var.charts_password
  # }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace

  source = {
    helm_chart = {
      repository = var.website
      name       = "shop"
      version    = var.chart_version
    }
  }

  values = {
    replicas = 2
  }
}
