provider "component" {
  concise_plans = true
}

output "entries" {
  value     = component.shop.provider_data.changes
  sensitive = true
}
