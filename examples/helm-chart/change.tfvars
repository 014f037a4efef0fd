# The next version of the shop. It changes one field of one of the ten objects.
#
#   ~ Deployment.apps/NAMESPACE/shop: spec.template.spec.containers[0].image

image_tag = "3.10"
