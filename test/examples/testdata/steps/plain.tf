output "objects" {
  value = keys(component.shop.changes)
}

output "last_change" {
  value = component.shop.summary
}
