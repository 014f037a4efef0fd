variable "enabled" {
  type    = bool
  default = true
}

resource "component" "operator" {
  count     = var.enabled ? 1 : 0
  name      = "operator"
  namespace = "messaging"
  source    = { directory = "${path.module}/operator" }
}
