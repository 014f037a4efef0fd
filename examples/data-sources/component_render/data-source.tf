data "component_render" "shop" {
  name      = "shop"
  namespace = "shop"
  source    = { helm_chart = { path = "${path.module}/chart" } }
  values    = { replicas = 2 }

  # What charts see of the cluster. By default, they see the Kubernetes version of the provider's libraries.
  kubernetes_version = "1.33.2"
  api_versions       = ["monitoring.coreos.com/v1/ServiceMonitor"]
}

output "objects" {
  value = { for id, object in data.component_render.shop.objects : id => jsondecode(object) }
}
