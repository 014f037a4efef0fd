terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}
