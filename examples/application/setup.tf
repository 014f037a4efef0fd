terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

variable "kubeconfig" {
  description = "Path of the kubeconfig of the cluster."
  type        = string
  default     = "~/.kube/config"
}

variable "tokens" {
  description = "Tokens for the payment service."
  type        = object({ staging = string, production = string })
  sensitive   = true
}
