# terraform apply -invoke=action.component_test.shop
action "component_test" "shop" {
  config {
    namespace = "shop"
    name      = "shop"
  }
}
