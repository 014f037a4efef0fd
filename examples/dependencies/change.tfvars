# A new colour, for which the shop restarts. The database does not change.
#
#   ~ ConfigMap/NAMESPACE/shop: data.colour
#   ~ Deployment.apps/NAMESPACE/shop: spec.template.metadata.annotations

colour = "blue"
