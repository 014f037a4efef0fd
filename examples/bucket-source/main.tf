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
  default     = "bucket-source"
}

variable "storage" {
  description = "URL of the server, such as https://s3.eu-central-1.amazonaws.com."
  type        = string
}

variable "bucket" {
  description = "Name of the bucket."
  type        = string
  default     = "manifests"
}

variable "environment" {
  description = "Folder with the manifests: staging or production."
  type        = string
  default     = "staging"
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
    bucket = {
      endpoint = var.storage
      bucket   = var.bucket
      prefix   = "shop/${var.environment}"
    }
  }
}
