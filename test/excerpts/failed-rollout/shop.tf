resource "component" "shop" {
  name      = "shop"
  namespace = "shop"
  source    = { helm_chart = { path = "./shop" } }

  values = {
    image = { tag = "1.99" }
  }

  pod_failure_timeout = "2m"
}
