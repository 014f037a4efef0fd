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
  description = "Namespace of Argo CD. The bindings in its install.yaml expect argocd."
  type        = string
  default     = "argocd"
}

variable "website" {
  description = "URL of the web server with the releases of Argo CD."
  type        = string
  default     = "https://raw.githubusercontent.com/argoproj/argo-cd"
}

variable "platform" {
  description = "The git repository whose folder apps has your Applications."
  type        = string
  default     = "https://git.example.com/platform.git"
}

variable "revision" {
  description = "Branch or tag of that repository."
  type        = string
  default     = "main"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}
