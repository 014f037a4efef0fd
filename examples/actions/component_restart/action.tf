# terraform apply -invoke=action.component_restart.shop
action "component_restart" "shop" {
  config {
    namespace = "shop"
    name      = "shop"
  }
}
