variable "kind" { type = string }

variable "name" {
  type    = string
  default = "server"
}

variable "release" {
  type    = string
  default = "one"
}

variable "stopped" {
  type    = bool
  default = false
}

resource "component" "server" {
  name                = "server"
  namespace           = var.namespace
  ready_timeout       = "3m"
  pod_failure_timeout = "20s"
  on_not_ready        = "rollback"
  stopped             = var.stopped
  source              = { helm_chart = { path = "./chart" } }
  values              = { busybox = var.busybox, kind = var.kind, name = var.name, release = var.release }
}
