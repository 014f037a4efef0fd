locals {
  containers = {
    absent  = { image = "local.test/absent:1", script = "true" }
    invalid = { image = "local.test/UPPER CASE:1", script = "true" }
    crash   = { image = var.busybox, script = "exit 1" }
    # The volume outlives the restarts, and counts them.
    recovers = { image = var.busybox, script = "echo >>/state/runs; [ $(wc -l </state/runs) -gt 2 ] || exit 1; touch /ready; sleep 3600" }
  }
}

resource "component" "rollout" {
  for_each = local.containers

  name          = each.key
  namespace     = var.namespace
  ready_timeout = "10m"
  # An invalid name needs no limit. The kubelet pauses for up to 10 and 20 seconds after the first two crashes.
  pod_failure_timeout = each.key == "invalid" ? null : "60s"
  source = {
    files = { "all.yaml" = templatefile("deployment.yaml", merge(each.value, { name = each.key })) }
  }
}
