terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "namespace" {
  type = string
}

variable "chart" {
  type = any
}

data "component_render" "shop" {
  name      = "shop"
  namespace = var.namespace
  source    = var.chart.source
  values    = var.chart.values
}
