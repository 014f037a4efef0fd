locals {
  environments = {
    staging = {
      image    = "nginx:1.28"
      settings = { PAYMENTS = "sandbox" }
    }
    production = {
      image    = "nginx:1.28"
      settings = { PAYMENTS = "live" }
    }
  }

  previews = {}
}

module "shop" {
  source   = "./modules/shop"
  for_each = local.environments

  namespace = "shop-${each.key}"
  values    = each.value
  token     = var.tokens[each.key]
}

module "preview" {
  source   = "./modules/shop"
  for_each = local.previews

  namespace  = "shop-preview-${each.key}"
  values     = merge(local.environments.staging, { image = each.value })
  token      = var.tokens.staging
  disposable = true
}
