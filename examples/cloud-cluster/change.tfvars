# A second pod for one add-on:
#
#   ~ Deployment.apps/NAMESPACE/dns: spec.replicas

dns_replicas = 2
