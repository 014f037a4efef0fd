terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}

provider "component" {
  kubernetes { config_path = "no-cluster" }
}

variable "broken" {
  description = "The number of components that do not plan."
  type        = number
  default     = 0
}

data "component_render" "shop" {
  name      = "shop"
  namespace = "shop"
  source    = { helm_chart = { path = "./chart" } }
}

# With an empty state, a destroy would not plan the configuration.
resource "terraform_data" "objects" {
  input = data.component_render.shop.objects
}

resource "component" "broken" {
  count     = var.broken
  name      = "broken"
  namespace = "shop"
  source    = { directory = "./missing" }
}
