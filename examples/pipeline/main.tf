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
  description = "Namespace of the pipeline. The provider creates it if it does not exist."
  type        = string
  default     = "pipeline"
}

variable "sidecar_image" {
  description = "Image of the sidecar that the platform team adds to each streamlet."
  type        = string
  default     = "registry.k8s.io/pause:3.10"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

# The CustomResourceDefinition of the topics. If Strimzi has installed it already, this component does not change it.
resource "component" "kafka" {
  name      = "kafka"
  namespace = var.namespace
  source    = { directory = "${path.module}/kafka" }
}

module "pipeline" {
  source     = "./pipeline"
  depends_on = [component.kafka]

  namespace     = var.namespace
  sidecar_image = var.sidecar_image

  topics = {
    orders       = { partitions = 6 }
    valid-orders = { partitions = 3 }
  }
  delete_topics = true # the topics of this example contain no data

  streamlets = {
    collect  = { image = "registry.k8s.io/pause:3.9", outlets = { out = "orders" } }
    validate = { image = "registry.k8s.io/pause:3.9", inlets = { in = "orders" }, outlets = { valid = "valid-orders" }, config = { MAX_AMOUNT = "5000 EUR" } }
    bill     = { image = "registry.k8s.io/pause:3.9", inlets = { in = "valid-orders" }, config = { API_TOKEN = "token-of-the-bank" } }
  }
}
