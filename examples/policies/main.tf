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
  default     = "policies"
}

variable "release" {
  description = "Version of the application."
  type        = string
  default     = "1.4.2"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "web" {
  name      = "web"
  namespace = var.namespace
  source    = { directory = "${path.module}/manifests" }

  post_build {
    substitute = { version = var.release }
  }

  lifecycle {
    # This condition checks the same objects as policy/component.rego.
    postcondition {
      # Unlike alltrue, anytrue finds a violation in the plan even if another Deployment is unknown.
      condition = !anytrue([
        for id, object in self.objects : try(jsondecode(object).spec.replicas, 1) > 10
        if startswith(id, "Deployment.apps/")
      ])
      error_message = "No Deployment may have more than ten replicas."
    }
  }
}
