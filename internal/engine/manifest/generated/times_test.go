package generated_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

func TestWhichEntriesHaveAKeptTime(t *testing.T) {
	values := component.Generated{"time": resultOf("now", "2026-03-04T05:06:07.5Z", "")}
	for name, c := range map[string]struct {
		text string
		// helmKey is the key of the entry that a takeover has kept.
		helmKey string
		want    bool
	}{
		"the time as it is":            {text: "2026-03-04 05:06:07.5 +0000 UTC", want: true},
		"a timestamp within a file":    {text: "a: 1\nchanged: 2026-03-04T05:06:07Z\n", want: true},
		"a version made of digits":     {text: "20260304050607", want: true},
		"Unix time":                    {text: "1772600767", want: true},
		"the date alone":               {text: "2026-03-04"},
		"a time that the user has set": {text: "2026-03-04T05:06:08Z"},
		"a time of Helm":               {text: "2020-01-01T00:00:00Z", helmKey: "entry", want: true},
		"Helm's Unix time":             {text: "1577836800", helmKey: "entry", want: true},
		"a password of Helm":           {text: "a1577836800b", helmKey: "entry"},
		"Helm has generated another":   {text: "2020-01-01T00:00:00Z", helmKey: "other"},
	} {
		want := &component.Want{Key: "ConfigMap/app", Object: &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1",
			"kind":       "ConfigMap",
			"metadata":   map[string]any{"annotations": map[string]any{"deployed": "1772600767"}},
			"data":       map[string]any{"entry": c.text},
		}}}
		ofHelm := []component.HelmGeneratedField{{Object: want.Key, Pointer: "/data/" + c.helmKey}}

		keys := generated.KeysWithTime(want, values, ofHelm)
		if c.want && (len(keys) != 1 || keys[0] != "entry") || !c.want && keys != nil {
			t.Errorf("%s: got %q", name, keys)
		}
	}
}
