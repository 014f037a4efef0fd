resource "component" "podinfo" {
  name      = "podinfo"
  namespace = "podinfo"

  source = {
    helm_chart = {
      repository = "https://stefanprodan.github.io/podinfo"
      name       = "podinfo"
      version    = "6.14.1"
    }
  }

  values = { replicaCount = 2 }
}
