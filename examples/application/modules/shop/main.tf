resource "component" "namespace" {
  name      = "namespace"
  namespace = var.namespace

  source = {
    files = {
      "namespace.yaml" = <<-EOT
        apiVersion: v1
        kind: Namespace
        metadata:
          name: ${var.namespace}
          annotations:
            terraform-provider-component/delete-policy: ${var.disposable ? "delete" : "orphan"}
      EOT
    }
  }
}

resource "component" "shop" {
  name       = "shop"
  namespace  = var.namespace
  source     = { helm_chart = { path = "${path.module}/chart" } }
  depends_on = [component.namespace]

  values           = var.values
  sensitive_values = yamlencode({ token = var.token })
}
