terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}

variable "kubeconfig" {}
variable "namespace" {}
variable "step" { default = "1" }

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "web" {
  name      = "web"
  namespace = var.namespace
  source    = { helm_chart = { path = "chart" } }
  values    = { step = var.step }
}
