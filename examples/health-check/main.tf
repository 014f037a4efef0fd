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
  description = "Namespace of the component. The provider creates it if it does not exist."
  type        = string
  default     = "health-check"
}

variable "greeting" {
  description = "Greeting of the shop."
  type        = string
  default     = "hello"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

# If objects are not ready in time, the apply only shows a warning and continues with other resources.
# The next plan shows what is left to do.
resource "component" "shop" {
  name          = "shop"
  namespace     = var.namespace
  ready_timeout = "2m"
  on_not_ready  = "warn"

  source = {
    files = { "shop.yaml" = templatefile("${path.module}/shop.yaml", { greeting = var.greeting }) }
  }
}

# Reads the live objects in each plan and each apply, because an object can fail long after it was ready.
data "component_status" "shop" {
  namespace    = var.namespace
  name         = "shop"
  grace_period = "2m" # ignores pods that are being replaced
  depends_on   = [component.shop]
}

check "shop" {
  assert {
    condition     = data.component_status.shop.ready
    error_message = "shop is ${coalesce(data.component_status.shop.health, "absent")}: ${jsonencode(data.component_status.shop.unready)}"
  }
}

# Reads all components in the namespace, also those of other Terraform states.
data "component_overview" "all" {
  namespace  = var.namespace
  depends_on = [component.shop]
}

output "health" {
  value = data.component_overview.all.components
}
