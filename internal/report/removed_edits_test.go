package report

import (
	"strings"
	"testing"
)

// A secret among the values makes the report build the overview again, from the objects and the provider's texts.
func TestARebuiltOverviewKeepsEditsAndData(t *testing.T) {
	const (
		web      = "Deployment.apps/shop/web"
		settings = "ConfigMap/shop/settings"
	)
	at := func(level string, changes texts) map[string]any {
		objects := texts{web: `{"spec":{"replicas":2}}`, settings: `{"data":{"level":"` + level + `","key":"hunter2"}}`}
		return map[string]any{"namespace": "shop", "values": "hunter2", "objects": objects, "changes": changes}
	}
	before := at("a", texts{web: "created (1)", settings: "created (1)"})
	after := at("b", texts{web: "applied again (2); restarts 2 pods", settings: "updated (2): .data.level"})
	after["what_changes"] = "Overview: not quoted\nData deleted: PersistentVolumeClaim data-db-1, data-db-2\n"
	after["details"] = settings + `
  .data.level: "a" -> "b"
  .data.note: "x: (added by nobody)" -> (removed)
  .data.debug: (added by kubectl-edit, kubectl-patch) -> (removed)
` + web + `: .spec.template.spec.containers[web].env[FEATURE]: (added by kubectl-set) -> (removed)
`

	r := planOf(t, []string{"update"}, map[string]any{
		"before": before, "after": after, "after_sensitive": map[string]any{"values": true},
	})
	c := r.Components[0]
	expectInOrder(t, strings.Join(c.Overview, "\n")+"\n"+described(c), `Overview:
Data deleted: PersistentVolumeClaim data-db-1, data-db-2
Manual edits removed:
  ConfigMap settings: data.debug
  Deployment web: env[FEATURE]
Restarts: Deployment web, 2 pods: env[FEATURE]
`,
		".data.debug -(added by kubectl-edit, kubectl-patch)",
		"apply again "+web, ".env[FEATURE] -(added by kubectl-set)")

	var concerns string
	for _, concern := range c.Concerns {
		concerns += concern.Text + "\n"
	}
	expectInOrder(t, concerns,
		"deletes the data of PersistentVolumeClaim data-db-1 and 1 more", "removes manual edits of ConfigMap settings and 1 more")
}
