# Import a component by its namespace and name.
terraform import component.shop shop/shop

# Turn a Helm release into a component: helm:NAMESPACE/RELEASE.
terraform import component.shop helm:shop/shop

# If the component sets cluster = "eu", put that name before the namespace.
terraform import component.shop eu:shop/shop
terraform import component.shop helm:eu:shop/shop
