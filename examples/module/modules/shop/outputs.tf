output "url" {
  value = "http://${component.shop.exports.address}"
}

output "password" {
  description = "The arguments for component_secret."
  value = {
    namespace = component.shop.namespace
    name      = component.shop.name
    secret    = "login"
    key       = "password"
  }
}
