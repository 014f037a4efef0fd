terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

resource "component" "web" {
  name      = "app"
  namespace = "app"
  source = {
    helm_chart = {
      name = "${path.module}/chart"
    }
  }
}

moved {
  from = helm_release.web
  to   = component.web
}
