# A new image.
#
#   ~ Deployment.apps/NAMESPACE/web: spec.template.spec.containers[0].image

tag = "3.10"
