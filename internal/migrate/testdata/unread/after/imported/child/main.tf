resource "helm_release" "web" {
  name      = "app"
  namespace = "app"
  chart     = "${path.module}/chart"
}
