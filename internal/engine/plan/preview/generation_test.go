package preview

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

func TestGeneration(t *testing.T) {
	values := map[string]any{"values": map[string]any{"tag": "1"}}
	with := func(name string, value any) map[string]any {
		return map[string]any{"values": values["values"], name: value}
	}
	patch := func(text string) map[string]any {
		return with("post_build", map[string]any{"patch": []any{map[string]any{"patch": "first"}, map[string]any{"patch": text}}})
	}
	variable := func(text string) map[string]any {
		return with("post_build", map[string]any{"substitute": map[string]any{"A": text}})
	}
	for name, c := range map[string]struct {
		before, after map[string]any
		grows         bool
	}{
		"nothing changes":            {values, values, false},
		"another value":              {values, with("values", map[string]any{"tag": "2"}), true},
		"another patch":              {values, with("post_build", map[string]any{"config_hash": true}), true},
		"the component is suspended": {values, with("suspend", true), false},
		"a patch gets CRLF":          {patch("a: 1\n"), patch("a: 1\r\n"), false},
		"a patch loses CRLF":         {patch("a: 1\r\n"), patch("a: 1\n"), false},
		"a patch keeps CRLF":         {patch("a: 1\r\n"), patch("a: 1\r\n"), false},
		"a patch with CRLF changes":  {patch("a: 1\r\n"), patch("a: 2\r\n"), true},
		"a patch writes CRLF":        {patch(`a: "\n"`), patch(`a: "\r\n"`), true},
		"a variable gets CRLF":       {variable("a\n"), variable("a\r\n"), false},
		"an adoption is over":        {with("adoption_policy", "Always"), values, false},
		"adoptions stay allowed":     {with("adoption_policy", "Always"), with("adoption_policy", "Always"), false},
		"it is resumed":              {with("suspend", true), values, false},
		"it is stopped":              {values, with("stopped", true), false},
		"another way to wait":        {with("wait", "Ready"), with("wait", "Applied"), false},
		"what a failure means":       {values, with("on_not_ready", "rollback"), false},
		"another limit":              {values, with("ready_timeout", "20m"), false},
		"another delete policy":      {values, with("delete_policy", "Orphan"), false},
		"a policy was recorded":      {with("update_policy", "SsaMerge"), with("update_policy", "SsaMerge"), false},
		"a field is ignored":         {values, with("ignore_fields", map[string]any{"*": []any{"/spec"}}), false},
		"a write-only revision":      {values, with("values_wo_revision", "2"), true},
		"a value is regenerated":     {values, with("regenerate", map[string]any{"*": "1"}), true},
		"a dependency":               {values, with("dependencies", []any{"database"}), false},
		"an export":                  {values, with("export", []any{map[string]any{"name": "address"}}), false},
		"dependencies are fetched":   {values, with("dependency_update", true), false},
		"the schema is skipped":      {values, with("skip_schema_validation", true), false},
		"crds/ is not skipped":       {values, with("skip_crds", false), false},
		"hooks are not skipped":      {values, with("skip_hooks", false), false},
		"remote bases are allowed":   {values, with("allow_remote_bases", true), false},
		"lookups are allowed":        {values, with("allow_kubeconfig_lookups", true), false},
		"the default Helm":           {values, with("helm_version", 3), false},
		"the default release name":   {values, with("target_name", "web"), false},
		"the default path":           {values, with("path", "./"), false},
		"another path":               {values, with("path", "./prod"), true},
		"no values files":            {values, with("values_files", []any{}), false},
		"a values file":              {values, with("values_files", []any{"prod.yaml"}), true},
		"no hash of the config":      {values, with("post_build", map[string]any{"config_hash": false}), false},
		"an empty variable":          {values, variable(""), true},
		"another Kubernetes":         {values, with("kubernetes_version", "1.33"), true},
		"a value becomes false":      {values, with("values", map[string]any{"tag": "1", "on": false}), true},
		"a reference is not optional": {
			with("values_from", []any{map[string]any{"name": "a"}}),
			with("values_from", []any{map[string]any{"name": "a", "optional": false}}), false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			key := record.NewKey()
			p := New(desired.Request{
				Component: component.Component{Inputs: c.after}, Inputs: &inputs.Set{},
			})
			p.Baseline.Record = &record.Record{
				Key: key, Generation: 3, Inputs: c.before, Sensitive: object.KeyedHash(key, object.LeafText(map[string]any(nil))),
			}
			if grown := p.Generation() > 3; grown != c.grows {
				t.Errorf("the generation is %d", p.Generation())
			}
		})
	}
}
