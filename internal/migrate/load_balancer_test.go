package migrate_test

import (
	"strings"
	"testing"
)

func TestAReaderOfALoadBalancerGetsOneNote(t *testing.T) {
	const address = "data.kubernetes_service_v1.gate.status[0].load_balancer[0].ingress[0].ip"
	for name, c := range map[string]struct {
		release, locals string
		want            int
	}{
		"two readers":               {"", "a = " + address + "; b = " + address, 1},
		"the older spelling":        {"", `a = data.kubernetes_service.gate["a"].status.0.load_balancer.0.ingress`, 1},
		"through a local value":     {"", "a = one(data.kubernetes_service.gate); b = local.a.status[0].load_balancer", 1},
		"only the name is read":     {"", "a = one(data.kubernetes_service.gate); b = local.a.metadata[0].name", 0},
		"only the spec is read":     {"", "a = data.kubernetes_service.gate.spec[0].load_balancer_ip", 0},
		"Helm waits for no Ingress": {"", "a = data.kubernetes_ingress_v1.gate.status[0].load_balancer", 0},
		"the release does not wait": {"wait = false", "a = " + address, 0},
		"an atomic release waits":   {"wait = false; atomic = true", "a = " + address, 1},
		"the release stays":         {"reuse_values = true", "a = " + address, 0},
	} {
		t.Run(name, func(t *testing.T) {
			_, notes := convert(t, files{"main.tf": releaseWith(c.release), "dns/main.tf": lines("locals {; " + c.locals + "; }")})
			if strings.Count(notes, "ready_when") != c.want || strings.Count(notes, "dns/main.tf:2: data.kubernetes_service") != c.want {
				t.Errorf("want %d notes about the load balancer, got:\n%s", c.want, notes)
			}
		})
	}
}
