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
  description = "Namespace of the monitoring. The provider creates it if it does not exist."
  type        = string
  default     = "component-monitoring"
}

variable "prometheus_release" {
  description = "Helm release of kube-prometheus-stack. Without it, the rules are a ConfigMap."
  type        = string
  default     = null
}

variable "memory" {
  description = "Memory for kube-state-metrics, which reads all Secrets and workloads."
  type        = string
  default     = "128Mi"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "monitoring" {
  name      = "component-monitoring"
  namespace = var.namespace
  source    = { directory = "${path.module}/manifests" }

  values = {
    memory            = var.memory
    prometheusRelease = var.prometheus_release
  }
}
