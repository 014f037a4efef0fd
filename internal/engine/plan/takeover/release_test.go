package takeover

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Values of a release that stand in its Secrets do not come into state.
func TestValuesWithoutSecrets(t *testing.T) {
	const secrets = "hunter2\npostgres://me:pa55word@db\n12345678\nyes\n"
	for name, test := range map[string]struct{ values, want any }{
		"none":                     {map[string]any{}, map[string]any{}},
		"no secret":                {map[string]any{"a": "b", "n": nil}, map[string]any{"a": "b", "n": nil}},
		"a secret":                 {map[string]any{"a": "b", "password": "hunter2"}, map[string]any{"a": "b"}},
		"a number":                 {map[string]any{"a": "b", "pin": int64(12345678)}, map[string]any{"a": "b"}},
		"a part of one":            {map[string]any{"a": "b", "db": map[string]any{"password": "pa55word"}}, map[string]any{"a": "b"}},
		"an item of a list":        {map[string]any{"a": "b", "all": []any{"x", map[string]any{"p": "hunter2"}}}, map[string]any{"a": "b"}},
		"too short to be a secret": {map[string]any{"a": "yes"}, map[string]any{"a": "yes"}},
		"nothing else":             {map[string]any{"password": "hunter2"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			got, some := withoutValuesFoundIn(test.values, secrets)
			if !some {
				got = nil
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}
