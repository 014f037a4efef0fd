terraform {
  required_version = ">= 1.8"

  required_providers {
    helm = {
      source  = "hashicorp/helm"
      version = "~> 2.17"
    }
    component = {
      source = "kubewave/component"
    }
  }
}

provider "helm" {
  burst_limit = 300

  kubernetes {
    host = "https://cluster.example"
    exec {
      api_version = "client.authentication.k8s.io/v1"
      command     = "login" # prints a token
    }
  }

  registry {
    url      = "oci://registry.example"
    username = "robot"
    password = var.password
  }

  experiments {
    manifest = true
  }
} # 1. the only cluster

provider "component" {
  kubernetes {
    host = "https://cluster.example"
    exec {
      api_version = "client.authentication.k8s.io/v1"
      command     = "login" # prints a token
    }
  }

  registry {
    url      = "oci://registry.example"
    username = "robot"
    password = var.password
  }
}
