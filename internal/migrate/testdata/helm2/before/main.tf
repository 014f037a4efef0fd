variable "password" { sensitive = true }
variable "labels" { default = {} }
variable "enabled" { default = true }

# 1. The shop.
resource "helm_release" "shop" {
  count = var.enabled ? 1 : 0

  # 2. Where the chart is.
  repository = "https://charts.example"
  name       = "shop" # 3. never rename it
  // 4. The chart.
  chart   = "shop"
  version = "1.2.3" /* 5. pinned */

  create_namespace = true # 6. for new clusters
  max_history      = 3

  lint = true

  # 7. The first entry.
  set {
    name  = "replicas"
    value = 2 # 8. enough
  }           # 9. end of the entry

  timeout = 10 /* 10. minutes */ * 60

  set {
    name  = "motto"
    value = <<-TEXT
      Größe  =  alles
        ${var.enabled}
    TEXT
  }

  # 11. All labels.
  dynamic "set" {
    # 12. by key
    for_each = var.labels
    iterator = label

    content {
      # 13. Dots need a backslash.
      name  = "labels.${replace(label.key, ".", "\\.")}"
      value = label.value
      type  = "string"
    }
  }

  set_list {
    name  = "zones"
    value = ["a", "b"]
  }

  dynamic "set_sensitive" {
    for_each = var.enabled ? [var.password] : []
    content {
      name  = "password"
      value = set_sensitive.value
    }
  }

  lifecycle {
    prevent_destroy = true
    ignore_changes = [
      version,  # 14. the pipeline upgrades
      metadata, # 15. noisy
    ]
  }

  wait_for_jobs = true
}

moved {
  from = helm_release.store
  to   = helm_release.shop
}

resource "helm_release" "patched" {
  name       = "patched"
  namespace  = helm_release.shop[0].metadata[0].namespace
  chart      = "./patched"
  depends_on = [helm_release.shop]

  postrender {
    binary_path = "./patch.sh"
  }
}

output "versions" {
  value = concat(helm_release.shop[*].version, [helm_release.patched.version])
}
