resource "component" "shop" {
  name      = "shop"
  namespace = "shop"
  source    = { helm_chart = { path = "./shop" } }

  # The action waits instead, and prints the progress.
  wait = "Applied"

  lifecycle {
    action_trigger {
      events  = [after_create, after_update]
      actions = [action.component_wait.shop]
    }
  }
}

action "component_wait" "shop" {
  config {
    namespace = "shop"
    name      = "shop"
  }
}
