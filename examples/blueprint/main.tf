terraform {
  required_providers {
    component = {
      source = "kubewave/component"
    }
  }
}

variable "kubeconfig" {
  description = "Path of the kubeconfig of the cluster."
  type        = string
  default     = "~/.kube/config"
}

variable "namespace" {
  description = "Prefix of the namespaces of the blueprint and the teams. The provider creates them if they do not exist."
  type        = string
  default     = "team"
}

variable "releases" {
  description = "The release of the application that each team runs."
  type        = map(string)
  default     = { red = "3.9", green = "3.9", blue = "3.10" }
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

# The cluster stores the files once. Each component renders them with its own values.
resource "component_blueprint" "web" {
  name      = "web"
  namespace = "${var.namespace}-blueprints"
  directory = "${path.module}/web"
}

# Because of the digest, one apply changes both the blueprint and the components.
resource "component" "web" {
  for_each  = var.releases
  name      = "web"
  namespace = "${var.namespace}-${each.key}"

  source = {
    blueprint = {
      namespace = component_blueprint.web.namespace
      name      = component_blueprint.web.name
      digest    = component_blueprint.web.digest
    }
  }

  values = { release = each.value }
}
