override_resource {
  target = component.shop
  values = { exports = { address = "10.0.0.7" } }
}

run "replicas_reach_the_deployment" {
  variables {
    namespace = "test"
    values    = { replicas = 5 }
  }

  assert {
    condition     = jsondecode(data.component_render.shop.objects["Deployment.apps/test/shop"]).spec.replicas == 5
    error_message = "The Deployment does not get the caller's replicas."
  }
}
