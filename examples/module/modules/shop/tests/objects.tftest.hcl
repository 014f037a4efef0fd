variables {
  namespace = "test"
}

run "shop" {
  variables {
    values = { replicas = 5 }
  }

  override_resource {
    target = component.shop
    values = { exports = { address = "10.0.0.7" } }
  }
}

run "replicas_reach_the_deployment" {
  module {
    source = "./tests/render"
  }

  variables {
    chart = run.shop.chart
  }

  assert {
    condition     = jsondecode(data.component_render.shop.objects["Deployment.apps/test/shop"]).spec.replicas == 5
    error_message = "The Deployment does not get the caller's replicas."
  }
}
