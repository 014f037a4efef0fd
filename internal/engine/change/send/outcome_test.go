package send

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestIgnoredFieldsAfterAnUpdate(t *testing.T) {
	keysOf := func(obj *unstructured.Unstructured) *fieldpath.Set {
		keys := fieldpath.NewSet()
		for _, port := range jsonvalue.Items(jsonvalue.At(obj.Object, "spec", "ports")) {
			keys.Insert(fieldpath.MakePathOrDie("spec", "ports", fieldpath.KeyByFields("name", jsonvalue.At(port, "name"))))
		}
		return keys
	}

	for name, c := range map[string]struct{ ignored, live, manifest, want string }{
		"an existing item has its live value": {"*/to", "{name: a, to: live}", "{name: a, to: ours}", "{name: a, to: live}"},
		"a removed field stays absent":        {"*/to", "{name: a}", "{name: a, to: ours}", "{name: a}"},
		"a renamed item is new":               {"*/to", "{name: a, to: live}", "{name: b, to: ours}", "{name: b, to: ours}"},
		"it inherits nothing":                 {"*/to", "{name: a, to: live}", "{name: b}", "{name: b}"},
		"a whole item has its live value":     {"*", "{name: a}", "{name: b}, {name: c}", "{name: a}"},
		"a value moves with its item": {
			"*/to", "{name: a, to: live}", "{name: b, to: new}, {name: a, to: ours}", "{name: b, to: new}, {name: a, to: live}",
		},
		"even if only the live item has it": {
			"*/to", "{name: a, to: live}", "{name: b}, {name: a}", "{name: b}, {name: a, to: live}",
		},
		"an index counts in the manifest": {
			"0/to", "{name: a, to: x}, {name: b, to: live}", "{name: b, to: x}, {name: a, to: ours}", "{name: b, to: live}, {name: a, to: ours}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			change := updateOf(t, aDeployment, "ports: ["+c.live+"]", "ports: ["+c.manifest+"]")
			change.Ignored = []string{"/spec/ports/" + c.ignored}
			change.Preserved.Keys = fields.ItemKeys{Manifest: keysOf(change.Object), Live: keysOf(change.Live)}
			wantSpec(t, &unstructured.Unstructured{Object: ContentAfter(change)}, "ports: ["+c.want+"]")
		})
	}
}
