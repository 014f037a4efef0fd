terraform {
  required_providers {
    component = { source = "kubewave/component" }
    helm = {
      source                = "hashicorp/helm"
      configuration_aliases = [helm.second]
    }
  }
}

module "second" {
  source    = "../app"
  providers = { helm = helm.second }
}
