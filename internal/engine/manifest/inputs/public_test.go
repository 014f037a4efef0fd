package inputs

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestPublicValues(t *testing.T) {
	type values = map[string]any
	for name, c := range map[string]struct {
		content component.Content
		want    values
		secret  bool
	}{
		"assignments are merged": {
			component.Content{Values: values{"a": values{"b": "x"}}, Set: []component.Assignment{{Name: "a.c", Value: "2"}}}, values{"a": values{"b": "x", "c": int64(2)}}, false,
		},
		"secret inputs leave no key": {
			component.Content{Values: values{"a": "x"}, Sensitive: values{"users": values{"ann": "1"}}, WriteOnly: values{"b": "y"}}, values{"a": "x"}, true,
		},
		"an overridden value is masked":                    {component.Content{Values: values{"a": "x"}, Sensitive: values{"a": "y"}}, values{"a": redact.Redacted}, true},
		"a short credential is masked":                     {component.Content{Values: values{"password": "pw", "on": true}}, values{"password": redact.Redacted, "on": true}, true},
		"a value that is rendered into a Secret is masked": {component.Content{Values: values{"dsn": []any{"db://in-a-secret"}}}, values{"dsn": []any{redact.Redacted}}, false},
	} {
		in := &Set{}
		if err := in.merge(layersOf(c.content)); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(c.want, in.PublicValues(redact.New("in-a-secret"))); diff != "" || in.HasSecrets() != c.secret {
			t.Errorf("%s: has secrets: %v\n%s", name, in.HasSecrets(), diff)
		}
	}
}
