ephemeral "component_secret" "database" {
  namespace = component.database.namespace
  name      = component.database.name
  secret    = "database-postgresql"
  key       = "postgres-password"
}

provider "postgresql" {
  host     = "database.example.com"
  password = ephemeral.component_secret.database.value
}
