# Tests the objects. The first run replaces the component, and the second renders its inputs without a cluster.
run "shop" {
  variables {
    log_level = "debug"
  }

  override_resource {
    target = component.shop
    values = {
      exports = { address = "10.0.0.7" }
    }
  }
}

run "objects" {
  module {
    source = "./tests/render"
  }

  variables {
    manifests = run.shop.manifests
  }

  assert {
    condition     = output.objects["ConfigMap/shop/settings"].data.LOG_LEVEL == "debug"
    error_message = "The log level does not reach the settings."
  }

  assert {
    condition     = output.objects["Secret/shop/password"].data.password == "(sensitive, v1)"
    error_message = "The password is not masked."
  }

  assert {
    condition     = length(output.objects) == 3
    error_message = "There are other objects than expected."
  }
}
