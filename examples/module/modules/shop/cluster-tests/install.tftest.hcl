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
    condition     = output.url == run.install.url
    error_message = "A new password has changed the address."
  }
}
