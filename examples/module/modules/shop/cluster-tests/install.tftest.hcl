provider "component" {
  kubernetes {
    config_path    = "~/.kube/config"
    config_context = "kind-kind"
  }
}

variables {
  namespace = "shop-test"
}

run "install" {}

run "rotate" {
  variables {
    password_revision = 2
  }

  assert {
    condition     = component.shop.revision == 2
    error_message = "The rotation has not upgraded the shop."
  }
}
