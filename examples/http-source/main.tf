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
  default     = "http-source"
}

variable "website" {
  description = "URL of the web server with the archives."
  type        = string
  default     = "http://localhost:8000"
}

variable "release" {
  description = "Release to run, with the digest of its archive."
  type        = object({ version = string, digest = string })
  default = {
    version = "1.0.0"
    digest  = "sha256:5a182dfc2f28414d21acf11edd7a45c5a7f1cf0f47ecd0441b587892361080ba"
  }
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
    http = {
      url    = "${var.website}/shop-${var.release.version}.tar.gz"
      digest = var.release.digest
    }
  }

  # Like archives of GitHub, the archive has one folder at the top.
  path = "shop-${var.release.version}/deploy"
}
