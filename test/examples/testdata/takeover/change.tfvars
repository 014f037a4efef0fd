#   "Deployment.apps/NAMESPACE/web" = "updated (2): .spec.template.spec.containers[web].image; restarts its pods"

tag = "2"
