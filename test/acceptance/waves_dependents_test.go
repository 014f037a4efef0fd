package acceptance

import (
	"fmt"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Terraform destroys before it updates, so a dependent has to drop its dependency in an apply of its own.
func TestAccDependentIsAppliedFirst(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	block := func(address, name, more string) string {
		return fmt.Sprintf(`
resource "component" %q {
  name      = %[2]q
  namespace = "NAMESPACE"
  source    = { files = { "a.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %[2]s}}" } }
  %[3]s
}
`, address, name, more)
	}
	const (
		needs   = "dependencies = [component.cache.id]"
		warning = "Other components depend on component NAMESPACE/cache"
	)
	for name, c := range map[string]struct {
		cache  string
		taints bool
	}{
		"removed": {},
		"renamed": {cache: block("cache", "store", "")},
		"tainted": {cache: block("cache", "cache", ""), taints: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStory(t, "dependents")
			s.file("main.tf", block("cache", "cache", "")+block("web", "web", needs))
			s.apply()
			if c.taints {
				s.terraform(0, "taint", "component.cache")
			}
			s.file("main.tf", c.cache+block("web", "web", ""))
			said := s.plan()
			s.expectSays(said, warning, "NAMESPACE/web: unless")

			s.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve", s.quoted(said, `-target=`)+"component.web")
			s.expectExists("ConfigMap/NAMESPACE/cache")
			s.expectOmits(s.plan(), warning)
			s.apply()
			s.destroy("cache", "store")
		})
	}
}
