# A new log level. The pods restart to read it. The password and the certificate stay the same:
#
#   ~ ConfigMap/NAMESPACE/shop: data.LOG_LEVEL
#   ~ Deployment.apps/NAMESPACE/shop: spec.template.metadata.annotations.terraform-provider-component/config-change

log_level = "debug"
