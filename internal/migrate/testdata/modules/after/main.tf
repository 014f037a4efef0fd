terraform {
  required_version = ">= 1.8"
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

provider "helm" {
  kubernetes = { config_path = "~/.kube/config" }
}

provider "component" {
  kubernetes {
    config_path = "~/.kube/config"
  }
}

provider "helm" {
  alias      = "eu"
  kubernetes = { config_path = "~/.kube/eu" }
}

provider "component" {
  alias = "eu"

  kubernetes {
    config_path = "~/.kube/eu"
  }
}

module "inherits" {
  source = "./modules/app"
}

module "eu" {
  source    = "./modules/app"
  providers = { component = component.eu, helm = helm.eu }
}

module "pair" {
  source = "./modules/pair"
  providers = {
    helm             = helm
    component.second = component.eu
    # 1. The standby.
    helm.second = helm.eu
  }
}
