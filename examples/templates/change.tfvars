# A new log level. The pods restart to read it:
#
#   ~ ConfigMap/NAMESPACE/shop: data.LOG_LEVEL
#   ~ Deployment.apps/NAMESPACE/shop: spec.template.metadata.annotations

log_level = "debug"
