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
  description = "Namespace of the add-ons. The provider creates it if it does not exist."
  type        = string
  default     = "platform"
}

variable "dns_replicas" {
  description = "Number of pods of the add-on dns."
  type        = number
  default     = 1
}

module "cloud" {
  source     = "./cloud"
  name       = "staging"
  kubeconfig = var.kubeconfig
}

# For EKS, set host, cluster_ca_certificate and an eks block instead.
provider "component" {
  kubernetes {
    config_path = module.cloud.kubeconfig
  }
}

locals {
  chart = { helm_chart = { path = "${path.module}/add-on" } }
  role  = { annotations = { "eks.amazonaws.com/role-arn" = module.cloud.role_arn } }
}

# depends_on keeps the whole cloud, with its nodes and permissions, until the last add-on is deleted.
resource "component" "network" {
  name       = "network"
  namespace  = var.namespace
  source     = local.chart
  depends_on = [module.cloud]
}

resource "component" "load_balancer" {
  name       = "load-balancer"
  namespace  = var.namespace
  source     = local.chart
  values     = { serviceAccount = local.role }
  depends_on = [component.network]
}

resource "component" "dns" {
  name       = "dns"
  namespace  = var.namespace
  source     = local.chart
  values     = { serviceAccount = local.role, replicas = var.dns_replicas }
  depends_on = [component.network]
}

# The GitOps tool manages itself after its installation. It is the first to be destroyed.
resource "component" "gitops" {
  name             = "gitops"
  namespace        = var.namespace
  source           = local.chart
  reconcile_policy = "Once"
  depends_on       = [component.load_balancer, component.dns]
}
