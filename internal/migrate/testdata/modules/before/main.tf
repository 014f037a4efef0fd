terraform {
  required_version = ">= 1.8"
}

provider "helm" {
  kubernetes = { config_path = "~/.kube/config" }
}

provider "helm" {
  alias      = "eu"
  kubernetes = { config_path = "~/.kube/eu" }
}

module "inherits" {
  source = "./modules/app"
}

module "eu" {
  source    = "./modules/app"
  providers = { helm = helm.eu }
}

module "pair" {
  source = "./modules/pair"
  providers = {
    helm = helm
    # 1. The standby.
    helm.second = helm.eu
  }
}
