mock_provider "component" {
  mock_resource "component" {
    defaults = { exports = { address = "10.0.0.7" } }
  }
}

run "inputs_and_outputs" {
  variables {
    namespace = "test"
    values    = { replicas = 5 }
  }

  assert {
    condition     = component.shop.values[1].replicas == 5
    error_message = "The caller's values do not override the defaults."
  }

  assert {
    condition     = output.url == "http://10.0.0.7"
    error_message = "The URL lacks the address."
  }
}
