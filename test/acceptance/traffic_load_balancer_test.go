package acceptance

import (
	"testing"
)

// Terraform plans a replaced component twice, and drops the warnings of the second plan.
func TestAccARenamedComponentWarnsOfItsLoadBalancer(t *testing.T) {
	s := newStory(t, "renamed-balancer")
	s.file("chart/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0}")
	s.file("chart/templates/service.yaml", "apiVersion: v1\nkind: Service\nmetadata: {name: front}\nspec: {type: LoadBalancer, ports: [{port: 80}]}")
	s.chart(`ready_when = { "Service/*/front" = "has(object.status.loadBalancer.ingress)" }`)
	s.apply()
	s.expectOmits(s.plan("-replace=component.web"), "load balancer") // The manual names this limit.
	s.replace("main.tf", `name      = "web"`, `name      = "shop"`)
	s.expectSays(s.plan(), "1 Service of component NAMESPACE/web will lose its load balancer")
}
