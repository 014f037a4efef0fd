# This module passes on both attributes for which a mock needs a default.
terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

resource "component_blueprint" "web" {
  name      = "web"
  namespace = "test"
  directory = "./web"
}

resource "component" "database" {
  name      = "database"
  namespace = "test"
  source    = { directory = "./database" }
}

resource "component" "shop" {
  name         = "shop"
  namespace    = "test"
  source       = { blueprint = { name = "web", digest = component_blueprint.web.digest } }
  dependencies = [component.database.id]
}
