package preview

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

func TestUnusedBlocksAreNoChangeOfInputs(t *testing.T) {
	t.Parallel()
	stored := map[string]any{"post_build": map[string]any{"patch": []any{}, "image": []any{"web"}}}
	want := map[string]any{"post_build": map[string]any{"image": []any{"web"}}}
	if diff := cmp.Diff(want, inputsThatCount(stored)); diff != "" {
		t.Error(diff)
	}
}

// With reconcile_policy = "Once", a warning names these inputs, although most of them would run no hook.
func TestChangedInputsNameWhatTakesEffectWithAnApply(t *testing.T) {
	t.Parallel()
	c := component.Component{Inputs: map[string]any{"values": "new"}}
	for _, name := range component.UncountedArguments {
		c.Inputs[name] = true
	}
	rec := &record.Record{Key: record.NewKey()}
	rec.Sensitive = c.SensitiveHash(rec.Key)

	want := []string{
		"additional_managed_types", "delete_policy", "ignore_fields", "missing_namespaces_policy", "prerequisites",
		"reapply_interval", "sensitive_fields", "stopped", "update_policy", "values",
	}
	if diff := cmp.Diff(want, ChangedInputs(c, &inputs.Set{}, rec)); diff != "" {
		t.Error(diff)
	}
}
