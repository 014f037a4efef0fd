package engine_test

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// containersAndVariables returns the names of the containers of a Deployment, each followed by those of its variables.
func containersAndVariables(deployment *unstructured.Unstructured) (names []any) {
	containers := jsonvalue.At(deployment.Object, "spec", "template", "spec", "containers")
	for _, container := range jsonvalue.Items(containers) {
		names = append(names, jsonvalue.At(container, "name"))
		for _, variable := range jsonvalue.Items(jsonvalue.At(container, "env")) {
			names = append(names, jsonvalue.At(variable, "name"))
		}
	}
	return names
}

func TestAnUpdateKeepsTheIgnoredItemsOfKubectl(t *testing.T) {
	t.Parallel()
	const (
		id         = "Deployment.apps/web"
		containers = "/spec/template/spec/containers"
		main       = `{"name": "c", "image": "app"}`
		variable   = `{"name": "c", "image": "app", "env": [{"name": "FEATURE", "value": "off"}]}`
		sidecar    = `{"name": "side", "image": "proxy", "env": [{"name": "PORT", "value": "80"}]}`
		edited     = `{"name": "side", "image": "proxy:2", "env": [{"name": "PORT", "value": "80"}]}`
	)
	deployment := func(version int, containers string) string {
		return fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {version: v%d}}, spec: {replicas: 0,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [%s]}}}}`, version, containers)
	}

	// Each update has only the main container.
	for name, c := range map[string]struct {
		applied, live, ignored string
		want                   []any
		warns                  bool
	}{
		"a variable":                 {main, variable, "/0/env", []any{"c", "FEATURE"}, false},
		"a sidecar":                  {main, main + "," + sidecar, "/1", []any{"c", "side", "PORT"}, false},
		"but no sidecar beside them": {main, variable + "," + sidecar, "/0/env", []any{"c", "FEATURE"}, true},
		"and no item that has left, with an ignored image": {main + "," + sidecar, main + "," + edited, "/*/image", []any{"c"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", deployment(1, c.applied))
			s.component.IgnoreFields = component.FieldPaths{"*": {containers + c.ignored}}
			s.mustApply()
			s.edit(id, `{"spec": {"template": {"spec": {"containers": [`+c.live+`]}}}}`)

			// The second update meets the field managers that the first one has left.
			for version := 2; version <= 3; version++ {
				s.write(deployment(version, main))
				if c.warns && version == 2 {
					s.wantSays(s.planWarnings(), `containers[name="side"]`)
					s.wantOmits(s.planWarnings(), "FEATURE")
				} else {
					s.wantOmits(s.planWarnings(), "kubectl")
				}
				s.mustApply()
				s.compare(c.want, containersAndVariables(s.mustLive(id)))
			}
		})
	}
}
