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
  default     = "oci-source"
}

variable "artifact" {
  description = "URL of the artifact in an OCI registry, without a tag."
  type        = string
  default     = "oci://localhost:5000/shop"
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

  registry {
    url        = var.artifact
    plain_http = true # The registry of this example has no TLS.
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace

  source = {
    oci = {
      url = var.artifact
      tag = var.release
    }
  }
}

output "revision" {
  description = "The tag and the digest that run."
  value       = component.shop.artifact.revision
}
