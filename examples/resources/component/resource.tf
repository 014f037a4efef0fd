# A Helm chart with values. The plan shows each of its objects, field by field.
resource "component" "shop" {
  name      = "shop"
  namespace = "shop"

  source = {
    helm_chart = {
      path = "${path.module}/charts/shop"
    }
  }

  values = {
    image = { tag = "1.5.0" }
    ingress = {
      hosts = ["shop.example.com"]
    }
  }

  ready_timeout       = "5m"
  pod_failure_timeout = "2m"
}

# A kustomization. The source is the whole directory, and path names the overlay.
resource "component" "api" {
  name      = "api"
  namespace = "shop"

  source = {
    directory = "${path.module}/app"
  }
  path = "overlays/production"

  depends_on = [component.shop]
}

# Objects written in HCL.
resource "component" "limits" {
  name      = "limits"
  namespace = "shop"

  source = {
    files = {
      "quota.yaml" = yamlencode({
        apiVersion = "v1"
        kind       = "ResourceQuota"
        metadata   = { name = "quota" }
        spec       = { hard = { pods = "50" } }
      })
    }
  }

  # Keep the quota when the component is destroyed.
  delete_policy = "Orphan"
}
