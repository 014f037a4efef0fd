variable "app" { type = any }
variable "verify" { default = null }

resource "helm_release" "this" {
  count = var.app.enabled ? 1 : 0

  name      = var.app.name
  namespace = var.app.namespace
  chart     = var.app.chart
  verify    = var.verify # 1. needs a keyring

  dynamic "postrender" {
    for_each = try(
      [var.app.postrender], # 2. at most one
      [],
    )
    content {
      binary_path = postrender.value
    }
  }

  lifecycle {
    # 3. The path differs between machines.
    ignore_changes = [keyring, version]

    postcondition {
      condition     = self.version != ""
      error_message = "The chart has no version."
    }
  }
}

resource "helm_release" "crds" {
  name      = "crds"
  namespace = var.app.namespace
  chart     = "./crds"

  reuse_values = lookup(var.app, "reuse_values", false)
}

output "metadata" {
  value = var.app.enabled ? helm_release.this[0].metadata : []
}

output "releases" {
  value     = [helm_release.this, helm_release.crds]
  sensitive = true
}
