# Each folder in failures is a component of its own, so that it gets an error of its own. An error would not quote the
# command of an inline file.
resource "component" "failure" {
  for_each = toset([for file in fileset("failures", "*/all.yaml") : dirname(file)])

  name          = each.key
  namespace     = var.namespace
  ready_timeout = "60s"
  source        = { directory = "failures/${each.key}" }

  post_build {
    substitute = { busybox = var.busybox }
  }
}
