# The next version of the shop. It changes one field of one of the ten objects.
# The plan lists it in changes:
#
#   "Deployment.apps/NAMESPACE/shop" = "updated (2): .spec.template.spec.containers[shop].image; restarts its pods"

image_tag = "3.10"
