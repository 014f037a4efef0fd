output "url" {
  value = "http://${component.shop.exports.address}"
}

output "password" {
  value = {
    namespace = component.shop.namespace
    name      = component.shop.name
    secret    = "login"
    key       = "password"
  }
}

# For tests/objects.tftest.hcl.
output "chart" {
  value = { source = local.source, values = local.values }
}
