resource "helm_release" "app" {
  name      = "app"
  namespace = "app"
  chart     = "${path.module}/chart"
}
