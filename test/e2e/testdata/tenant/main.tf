variable "parts" { type = number }
variable "name" { type = string }

resource "component" "operator" {
  name          = "operator"
  namespace     = var.namespace
  ready_timeout = "3m"
  source        = { helm_chart = { path = "./chart" } }
  values        = { busybox = var.busybox, parts = var.parts, release = "one" }
}

resource "component" "tenant" {
  name          = var.name
  namespace     = var.namespace
  ready_timeout = "3m"
  source        = { helm_chart = { path = "./tenant" } }
  values        = { busybox = var.busybox }
  depends_on    = [component.operator]
}
