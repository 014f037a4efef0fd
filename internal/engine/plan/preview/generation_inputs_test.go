package preview

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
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
		"accept_chart_digests", "additional_managed_types", "allow_kubeconfig_lookups", "allow_remote_bases", "decryption",
		"delete_policy", "dependencies", "dependency_update", "export", "helm_version", "ignore_fields",
		"missing_namespaces_policy", "pass_credentials", "prerequisites", "reapply_interval", "repository_ca_file",
		"repository_cert_file", "repository_key_file", "repository_password", "repository_username", "sensitive_fields",
		"skip_crds", "skip_schema_validation", "stopped", "target_name", "target_namespace", "update_policy",
		"values",
	}
	if diff := cmp.Diff(want, ChangedInputs(c, &inputs.Set{}, rec)); diff != "" {
		t.Error(diff)
	}
}

func TestWhichChangesAreNewArguments(t *testing.T) {
	t.Parallel()
	chart := func(repository, version string) map[string]any {
		return map[string]any{"source": map[string]any{"helm_chart": map[string]any{"repository": repository, "version": version}}}
	}
	files := func(text string) map[string]any {
		return map[string]any{"source": map[string]any{"files": map[string]any{"Chart.yaml": text}}}
	}
	const withPassword = "https://ci:secret@charts.example"

	for name, c := range map[string]struct {
		before, after      map[string]any
		hasSuspendedChange bool
		want               bool
	}{
		"nothing changes":                  {},
		"a value is set":                   {after: map[string]any{"values": "new"}, want: true},
		"a timeout is set":                 {after: map[string]any{"ready_timeout": "1m"}},
		"a suspended apply has a change":   {hasSuspendedChange: true, want: true},
		"the chart gets another version":   {before: chart("oci://a", "1"), after: chart("oci://a", "2"), want: true},
		"its address has a password":       {before: chart(withPassword, "1"), after: chart(withPassword, "1")},
		"a file in the configuration":      {before: files("a"), after: files("b")},
		"the record lacks the large files": {after: files("b")},
	} {
		p := New(desired.Request{Component: component.Component{Inputs: c.before}, Inputs: &inputs.Set{}})
		rec := &record.Record{Key: record.NewKey(), Inputs: p.RecordedInputs()}
		rec.Sensitive = p.Component.SensitiveHash(rec.Key)
		if c.hasSuspendedChange {
			rec.Generation++
		}

		p.Baseline.Record = rec
		p.Component.Inputs = c.after
		if got := p.HasNewArguments(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
