variable "password" { sensitive = true }
variable "labels" { default = {} }
variable "enabled" { default = true }

# 1. The shop.
resource "component" "shop" {
  count = var.enabled ? 1 : 0

  source = {
    helm_chart = {
      # 2. Where the chart is.
      repository = "https://charts.example"
      // 4. The chart.
      name    = "shop"
      version = "1.2.3" /* 5. pinned */
    }
  }
  name      = "shop" # 3. never rename it
  namespace = "default"

  # 6. for new clusters

  set = concat(
    [
      # 7. The first entry.
      {
        name  = "replicas"
        value = 2 # 8. enough
      },          # 9. end of the entry
      {
        name  = "motto"
        value = <<-TEXT
      Größe  =  alles
        ${var.enabled}
    TEXT
      },
    ],
    # 11. All labels.
    # 12. by key
    [for label_key, label in var.labels : {
      # 13. Dots need a backslash.
      name  = "labels.${replace(label_key, ".", "\\.")}"
      value = label
      type  = "string"
    }],
  )

  /* 10. minutes */
  ready_timeout = "10m"

  set_list = [
    {
      name  = "zones"
      value = ["a", "b"]
    },
  ]

  set_sensitive = [for set_sensitive in var.enabled ? [var.password] : [] : {
    name  = "password"
    value = set_sensitive
  }]

  lifecycle {
    prevent_destroy = true
    # 14. the pipeline upgrades
    # 15. noisy
    ignore_changes = [source.helm_chart.version]
  }
}

moved {
  from = helm_release.shop
  to   = component.shop
}

moved {
  from = helm_release.store
  to   = helm_release.shop
}

resource "helm_release" "patched" {
  name       = "patched"
  namespace  = component.shop[0].namespace
  chart      = "./patched"
  depends_on = [component.shop]

  postrender {
    binary_path = "./patch.sh"
  }
}

output "versions" {
  value = concat(component.shop[*].artifact.revision, [helm_release.patched.version])
}
