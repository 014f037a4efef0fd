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
  description = "Namespace of the page. The provider creates it if it does not exist."
  type        = string
  default     = "oci-registry"
}

variable "registry" {
  description = "URL of the charts in an OCI registry."
  type        = string
  default     = "oci://localhost:5000/charts"
}

variable "chart_version" {
  description = "Version of the chart."
  type        = string
  default     = "6.9.0"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }

  registry {
    url        = var.registry
    plain_http = true # The registry of this example has no TLS.
  }
}

resource "component" "podinfo" {
  name      = "podinfo"
  namespace = var.namespace

  source = {
    helm_chart = {
      repository = var.registry
      name       = "podinfo"
      version    = var.chart_version

      # The plan fails if this key has not signed the chart.
      verify = { cosign_key = file("${path.module}/cosign.pub") }
    }
  }

  values = {
    message = "Hello from an OCI registry"
  }
}

output "chart" {
  value = component.podinfo.artifact
}
