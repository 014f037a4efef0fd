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
  description = "Namespace of the application. The provider creates it if it does not exist."
  type        = string
  default     = "plain-yaml"
}

variable "log_level" {
  description = "Log level of the application."
  type        = string
  default     = "info"
}

provider "component" {
  kubernetes {
    config_path = var.kubeconfig
  }
}

# Objects in HCL can use variables and other resources.
resource "component" "settings" {
  name      = "settings"
  namespace = var.namespace

  source = {
    files = {
      "settings.yaml" = yamlencode({
        apiVersion = "v1"
        kind       = "ConfigMap"
        metadata   = { name = "settings" }
        data = {
          LOG_LEVEL = var.log_level
          GREETING  = "hello"
        }
      })
    }
  }
}

# Objects in a directory of YAML files are applied as they are.
resource "component" "web" {
  name      = "web"
  namespace = var.namespace

  source = {
    directory = "${path.module}/manifests"
  }

  depends_on = [component.settings]
}

output "objects" {
  value = concat(keys(nonsensitive(component.settings.objects)), keys(nonsensitive(component.web.objects)))
}
