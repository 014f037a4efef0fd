package engine_test

import (
	"strings"
	"testing"
)

// "Ignore a field" advises the second pattern if the order of a list matters.
func TestIgnoringTheFieldsOfAnItemKeepsItsPlace(t *testing.T) {
	t.Parallel()
	manifest := strings.Replace(webByHand, "containers:", `initContainers: [{name: a, image: "a:1"}, {name: b, image: "b:1"}], containers:`, 1)
	for name, c := range map[string]struct{ pointer, want string }{
		"the whole item moves": {"/spec/template/spec/initContainers/0", "ba"},
		"its image stays":      {"/spec/template/spec/initContainers/0/image", "ab"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", manifest)
			s.component.IgnoreFields = map[string][]string{"Deployment.apps/*/web": {c.pointer}}
			s.mustApply()

			s.write(strings.Replace(manifest, "web:1", "web:2", 1))
			s.mustApply()
			var order string
			for _, container := range r.field("Deployment.apps/web", "spec.template.spec.initContainers").([]any) {
				order += container.(map[string]any)["name"].(string)
			}
			r.compare(c.want, order)
		})
	}
}
