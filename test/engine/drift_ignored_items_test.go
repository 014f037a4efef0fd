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

func TestIgnoredFieldsComeAndGoWithTheirItem(t *testing.T) {
	t.Parallel()
	const id = "Deployment.apps/web"
	deployment := func(strategy, containers string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0, strategy: {type: ` + strategy + `},
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [` + containers + `]}}}}`
	}
	s := newRig(t).story("c", deployment("RollingUpdate", "{name: web, image: web:1, env: [{name: A, value: a}]}"))
	s.component.IgnoreFields = component.FieldPaths{"*": {
		"/spec/template/spec/containers/*/image", "/spec/template/spec/containers/*/env",
	}}
	wantContainers := func(images []any, names ...any) {
		t.Helper()
		var got []any
		for _, container := range jsonvalue.Items(s.field(id, "spec.template.spec.containers")) {
			got = append(got, jsonvalue.At(container, "image"))
		}
		s.compare(images, got)
		s.compare(names, containersAndVariables(s.mustLive(id)))
	}
	s.mustApply()
	s.edit(id, s.asJSON("spec: {template: {spec: {containers: [{name: web, image: web:2}]}}}"))

	// A container without its ignored variables does not get them, even if the object is applied again.
	template := s.field(id, "spec.template")
	s.wantNothingToDo()
	s.mustApply()
	s.compare(template, s.field(id, "spec.template"))

	const proxy = "{name: proxy, image: proxy:1, env: [{name: B, value: b}]}, "
	s.write(deployment("RollingUpdate", proxy+"{name: web, image: web:1, env: [{name: A, value: a}]}"))
	s.wantNoWarning()
	s.mustApply()
	wantContainers([]any{"proxy:1", "web:2"}, "proxy", "B", "web")

	// The new strategy needs a PUT, which has to omit the former container as a whole.
	s.write(deployment("Recreate", proxy+"{name: app, image: web:1, env: [{name: A, value: a}]}"))
	s.wantNoWarning()
	s.mustApply()
	wantContainers([]any{"proxy:1", "web:1"}, "proxy", "B", "app", "A")
}

func TestANewItemOfAListWithoutKeysGetsItsIgnoredFields(t *testing.T) {
	t.Parallel()
	policy := func(ports string) string {
		return "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: x}, " +
			"spec: {podSelector: {}, ingress: [{ports: [" + ports + "]}]}}"
	}
	const id = "NetworkPolicy.networking.k8s.io/x"
	s := newRig(t).story("c", policy("{port: 80, protocol: TCP}"))
	s.component.IgnoreFields = component.FieldPaths{"*": {"/spec/ingress/*/ports/*/port"}}
	s.mustApply()
	s.edit(id, s.asJSON("spec: {ingress: [{ports: [{port: 90, protocol: TCP}]}]}"))

	s.write(policy("{port: 80, protocol: TCP}, {port: 81, protocol: TCP}"))
	s.mustApply()
	s.compare(s.asJSON("[{ports: [{port: 90, protocol: TCP}, {port: 81, protocol: TCP}]}]"), s.asJSON(canonical(s.field(id, "spec.ingress"))))
}
