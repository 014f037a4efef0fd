package send

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
)

func TestLeftovers(t *testing.T) {
	for name, test := range map[string]struct {
		manifest, live string
		// ours and held are pointers.
		ours, held, removed string
	}{
		"nothing leaves":               {"{a: x}", "{a: w, b: w}", "/a", "", ""},
		"an alias goes with its field": {"{}", "{name: x, alias: x, other: z}", "/name", "", ".spec.alias .spec.name"},
		"a blank value is a removal":   {"{name: ''}", "{name: x, alias: x}", "/name", "", ".spec.alias .spec.name"},
		"the same text of another":     {"{}", "{name: x, theirs: x}", "/name", "/theirs", ".spec.name"},
		"a map goes with its defaults": {"{}", "{probe: {port: 1, scheme: HTTP}}", "/probe/port", "", ".spec.probe"},
		"a map stays for others":       {"{}", "{probe: {port: 1, scheme: HTTP}}", "/probe/port", "/probe/scheme", ".spec.probe.port"},
		"a shared field stays":         {"{}", "{a: x}", "/a", "/a", ""},
		"a former alternative goes":    {"{type: Recreate}", "{type: Rolling, rolling: {max: 1}}", "", "/rolling/max", ".spec.rolling"},
		"the same alternative stays":   {"{type: Rolling}", "{type: Rolling, rolling: {max: 1}}", "", "", ""},
	} {
		parse := func(spec string) (*unstructured.Unstructured, *fieldpath.Set) {
			obj := &unstructured.Unstructured{}
			if err := yaml.Unmarshal([]byte("{apiVersion: apps/v1, kind: Deployment, spec: "+spec+"}"), &obj.Object); err != nil {
				t.Fatal(err)
			}
			obj.Object["spec"].(map[string]any)["kept"] = true
			return obj, fieldpath.SetFromValue(value.NewValueInterface(obj.Object))
		}
		set := func(pointer string) *fieldpath.Set {
			if pointer == "" {
				return fieldpath.NewSet()
			}
			return fieldpath.NewSet(fields.PathOf("/spec" + pointer))
		}
		manifest, asked := parse(test.manifest)
		live, existing := parse(test.live)
		own := ownership{ours: set(test.ours), taken: set(""), heldByOthers: set(test.held), heldByFormerTools: set("")}
		removed := leftoversOf(manifest, live, asked, existing, own).fieldsToOmit()
		if got := strings.ReplaceAll(removed.String(), "\n", " "); got != test.removed {
			t.Errorf("%s: got %q, want %q", name, got, test.removed)
		}
	}
}
