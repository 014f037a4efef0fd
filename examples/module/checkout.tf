ephemeral "component_secret" "shop" {
  namespace = module.shop["production"].password.namespace
  name      = module.shop["production"].password.name
  secret    = module.shop["production"].password.secret
  key       = module.shop["production"].password.key

  # OpenTofu needs this if the same run creates the password.
  depends_on = [module.shop]
}

module "checkout" {
  source = "./modules/checkout"

  shop_url          = module.shop["production"].url
  password          = ephemeral.component_secret.shop.value
  password_revision = var.password_revision
}
