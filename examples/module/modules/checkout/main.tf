terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "shop_url" {
  description = "Address of the shop."
  type        = string
}

variable "password" {
  description = "Password of the shop."
  type        = string
  ephemeral   = true
}

variable "password_revision" {
  description = "Raise it with each new password."
  type        = number
}

resource "component" "checkout" {
  name      = "checkout"
  namespace = "shop-checkout"
  source    = { helm_chart = { path = "${path.module}/chart" } }

  values             = { shopURL = var.shop_url }
  values_wo          = { password = var.password }
  values_wo_revision = var.password_revision
}
