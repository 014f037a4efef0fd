package acceptance

import "testing"

func TestAccAMoveThatFindsNoObject(t *testing.T) {
	const warning = "Component NAMESPACE/web does not adopt the moved object"
	s := newStory(t, "moved-nothing")
	s.makeNamespace()
	s.configureKubernetes()
	s.file("main.tf", `resource "kubernetes_config_map_v1" "page" {
  metadata {
    name      = "page"
    namespace = "NAMESPACE"
  }
}`)
	s.terraform(0, approved...)
	before := s.uids("ConfigMap/NAMESPACE/page")
	s.file("moved.tf", "moved {\n  from = kubernetes_config_map_v1.page\n  to = component.web\n}\n")
	s.files(minimalChart)
	s.file("chart/templates/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: '{{ .Values.name }}'}}")
	s.chart(`values = { name = "web-page" }`)
	s.expectSays(s.plan(), warning)

	s.chart(`values = { name = uuid() == "" ? "other" : "page" }`)
	s.expectOmits(s.plan(), warning)
	s.chart(`values = { name = "page" }`, `ready_timeout = uuid() == "" ? "1m" : "2m"`)
	s.expectOmits(s.plan(), warning)

	s.chart(`values = { name = "page" }`)
	s.expectOmits(s.apply(), warning)
	s.expectSame(before)
}
