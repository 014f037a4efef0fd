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
  default     = "value-flow"
}

variable "replicas" {
  description = "Number of pods."
  type        = number
  default     = 1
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

  # The cluster assigns the address. Objects of later waves use it as ${address}.
  export = {
    address = {
      object = "Service/${var.namespace}/web"
      field  = "/status/loadBalancer/ingress/0/ip"
    }
  }

  post_build {
    substitute = { replicas = var.replicas }
  }
}

resource "component" "links" {
  name      = "links"
  namespace = var.namespace

  source = {
    files = {
      "links.yaml" = <<-EOT
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: links
        data:
          web: "http://$${WEB}/"
      EOT
    }
  }

  post_build {
    substitute = { WEB = component.web.exports.address }
  }

  # The first installation waits for the other component. Later applies do not.
  prerequisites = ["${var.namespace}/web"]
}

output "address" {
  value = component.web.exports.address
}

output "objects" {
  value = concat(keys(nonsensitive(component.web.objects)), keys(nonsensitive(component.links.objects)))
}
