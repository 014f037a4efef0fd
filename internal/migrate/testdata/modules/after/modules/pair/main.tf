terraform {
  required_providers {
    component = { source = "kubewave/component", configuration_aliases = [component.second] }
    helm = {
      source                = "hashicorp/helm"
      configuration_aliases = [helm.second]
    }
  }
}

module "second" {
  source    = "../app"
  providers = { component = component.second, helm = helm.second }
}
