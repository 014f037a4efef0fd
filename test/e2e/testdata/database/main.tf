variable "release" { type = string }

variable "on_not_ready" {
  type    = string
  default = "rollback"
}

variable "stopped" {
  type    = bool
  default = false
}

resource "component" "database" {
  name                = "database"
  namespace           = var.namespace
  ready_timeout       = "3m"
  pod_failure_timeout = "20s"
  on_not_ready        = var.on_not_ready
  stopped             = var.stopped
  source              = { helm_chart = { path = "./chart" } }
  values              = { busybox = var.busybox, release = var.release }
}
