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

provider "component" {
  concise_plans = true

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

  namespace = "shop-${each.key}"
  values    = each.value
}
