terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}

variable "kubeconfig" {}
variable "namespace" {}
variable "tag" { default = "1" }

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

import {
  to = component.web
  id = "helm:${var.namespace}/web"
}

resource "component" "web" {
  name                = "web"
  namespace           = var.namespace
  source              = { helm_chart = { path = "chart" } }
  values              = { tag = var.tag }
  pod_failure_timeout = "1s"

  # Earlier builds have counted these arguments, and the line ends of a patch, as inputs.
  adoption_policy = "Always"
  ready_when      = { "ConfigMap/*/*" = "true" }
  post_build {
    patch {
      patch = "apiVersion: apps/v1\r\nkind: Deployment\r\nmetadata: {name: web, labels: {team: shop}}\r\n"
    }
  }
}
