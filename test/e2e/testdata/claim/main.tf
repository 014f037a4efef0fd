variable "class" { type = string }

variable "ready_timeout" {
  type    = string
  default = "2m"
}

resource "component" "files" {
  name          = "files"
  namespace     = var.namespace
  ready_timeout = var.ready_timeout
  source = {
    files = {
      "claim.yaml" = yamlencode({
        apiVersion = "v1"
        kind       = "PersistentVolumeClaim"
        metadata   = { name = "files" }
        spec = {
          storageClassName = "${var.namespace}-${var.class}"
          accessModes      = ["ReadWriteOnce"]
          resources        = { requests = { storage = "1Mi" } }
        }
      })
    }
  }
}
