# The red team gets the next release. Its migration runs again, and then its pods restart.
#
#   ~ Job.batch/NAMESPACE-red/migrate: spec.template.spec.containers[0].command[1]
#   ~ Deployment.apps/NAMESPACE-red/web: spec.template.spec.containers[0].image

releases = { red = "3.10", green = "3.9", blue = "3.10" }
