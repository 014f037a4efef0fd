# This configuration has the syntax of the last release, and needs each edit of CHANGELOG.md.

terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}

variable "kubeconfig" { type = string }
variable "namespace" { type = string }
variable "colour" { default = "red" }

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "shop" {
  name      = "shop"
  namespace = var.namespace
  source    = { helm_chart = { path = "./chart", skip_crds = true } }
  values    = [yamlencode({ colour = var.colour })]
}

locals {
  files = {
    "tools.yaml"   = "{apiVersion: v1, kind: ConfigMap, metadata: {name: tools}, data: {colour: ${var.colour}}}"
    "ignored.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: ignored}, data: {colour: ${var.colour}}}"
    "key.yaml"     = sensitive("{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {key: quiet-otter-4711}}")
  }
}

resource "component" "tools" {
  name      = "tools"
  namespace = var.namespace
  source    = { files = local.files }

  lifecycle {
    ignore_changes = [source.files["ignored.yaml"]]
  }
}

output "version" {
  value = component.shop.source.helm_chart.version
}

output "entries" {
  value = null
}
