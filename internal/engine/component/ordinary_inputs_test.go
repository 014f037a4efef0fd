package component

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestQuotableInputs(t *testing.T) {
	t.Parallel()
	given := OrdinaryInputs{
		Values:   map[string]any{"db": map[string]any{"key": "one"}},
		Assigned: map[string]any{`set["a.b"]`: map[string]any{"a": map[string]any{"b": "two"}}},
		PostBuild: map[string]any{
			"substitute": map[string]any{"HOOK": "three"},
			"patch": []any{map[string]any{
				"patch": "[{op: add, path: /spec/args/-, value: four}, {op: replace, path: /spec/image, value: public}]",
			}},
		},
		Files: map[string]any{
			"app.yaml": "{kind: Pod, spec: {containers: [{image: public, env: {LICENCE: five}}]}}\n---\n{kind: ConfigMap, data: {a: six}}",
			"app.env":  "A=seven",
		},
	}

	var got []string
	for _, input := range given.Quotable() {
		if input.Kind == redact.Value {
			got = append(got, input.Name+" "+input.Text)
		}
	}
	want := []string{
		"post_build.patch[0] four", "post_build.substitute.HOOK three", `set["a.b"] two`, `source.files["app.env"] A=seven`,
		`source.files["app.yaml"] five`, `source.files["app.yaml"] six`, "values.db.key one",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
