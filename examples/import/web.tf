resource "component" "web" {
  name      = "web"
  namespace = "legacy"
  source    = { directory = "${path.module}/manifests" }
}
