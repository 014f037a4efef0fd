terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "kubeconfig" {
  type    = string
  default = "~/.kube/config"
}

variable "password_revision" {
  type    = number
  default = 1
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

module "shop" {
  source = "./modules/shop"

  for_each = {
    staging    = { replicas = 1 }
    production = { replicas = 3 }
  }

  namespace         = "shop-${each.key}"
  values            = each.value
  password_revision = var.password_revision
}
