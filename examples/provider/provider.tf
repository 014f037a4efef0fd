terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

provider "component" {
  concise_plans = true

  kubernetes {
    config_path    = "~/.kube/config"
    config_context = "staging"
  }
}
