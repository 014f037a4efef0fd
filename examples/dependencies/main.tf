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
  description = "Namespace of the components. The provider creates it if it does not exist."
  type        = string
  default     = "dependencies"
}

variable "colour" {
  description = "The colour of the shop."
  type        = string
  default     = "green"
}

variable "maintenance" {
  description = "If true, the shop is not changed."
  type        = bool
  default     = false
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

resource "component" "database" {
  name      = "database"
  namespace = var.namespace

  source = {
    files = { "database.yaml" = file("${path.module}/database.yaml") }
  }
}

# The shop waits until the database is ready. For a database in another Terraform state, write
# "NAMESPACE/database". If both stay in one configuration, use depends_on instead.
resource "component" "shop" {
  name         = "shop"
  namespace    = var.namespace
  dependencies = [component.database.id]
  suspend      = var.maintenance

  source = {
    files = { "shop.yaml" = templatefile("${path.module}/shop.yaml", { colour = var.colour }) }
  }
}

output "status" {
  value = component.shop.status
}
