terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

resource "component" "app" {
  name      = "app"
  namespace = "app"
  source = {
    helm_chart = {
      name = "${path.module}/chart"
    }
  }
}

moved {
  from = helm_release.app
  to   = component.app
}
