package engine

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// Files are templates if the component has values, even empty ones, and always if they are those of a blueprint.
func TestWhichFilesAreTemplates(t *testing.T) {
	files := map[string]string{"a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {k: '{{ name }}'}}"}
	digest, err := source.BlueprintDigest(t.Context(), files)
	if err != nil {
		t.Fatal(err)
	}
	blueprint := component.BlueprintRef{Namespace: "shop", Name: "b", Digest: digest}
	for name, test := range map[string]struct {
		component component.Component
		want      string
	}{
		"no values": {component.Component{Content: component.Content{Source: source.Files(files)}}, `"k":"{{ name }}"`},
		"values that are empty": {
			component.Component{Content: component.Content{Source: source.Files(files), Values: map[string]any{}}}, `"k":"web"`,
		},
		"a blueprint": {component.Component{Content: component.Content{Blueprint: &blueprint}}, `"k":"web"`},
	} {
		e := Offline(Options{})
		e.blueprints.Announce(blueprint, files)
		test.component.Namespace, test.component.Name = "shop", "web"
		rendering, err := e.Render(t.Context(), test.component)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if stateJSON := rendering.Objects["ConfigMap/shop/a"]; !strings.Contains(stateJSON, test.want) {
			t.Errorf("%s: the object is %s, want %s in it", name, stateJSON, test.want)
		}
	}
}
