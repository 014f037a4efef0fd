mock_provider "component" {
  mock_resource "component" {
    defaults = { id = "test/database" }
  }

  mock_resource "component_blueprint" {
    defaults = { digest = "sha256:0000000000000000000000000000000000000000000000000000000000000000" }
  }
}

run "apply" {}
