package cluster

import "testing"

func TestExpectedScalar(t *testing.T) {
	for name, c := range map[string]struct {
		refusal, pointer string
		want             Scalar
	}{
		"server-side apply":     {"Kind=W): .spec.a: expected numeric (int or float), got string", "/spec/a", Number},
		"validation":            {`[spec.a[1]: Invalid value: "integer": spec.a[1] in body must be of type string: "integer"`, "/spec/a/1", String},
		"an item with keys":     {`.spec.a[name="x]",port=1].on: expected boolean, got`, "/spec/a/3/on", Boolean},
		"a key with signs":      {".spec.a.b/c: expected string, got", "/spec/a.b~1c", String},
		"another item":          {".spec.a[0]: expected string, got", "/spec/a/1", ""},
		"a longer name":         {".spec.ab: expected string, got", "/spec/a", ""},
		"a deeper field":        {".spec.template.spec.a: expected string, got", "/spec/a", ""},
		"no scalar is expected": {".spec.a: expected list, got", "/spec/a", ""},
	} {
		if got := ExpectedScalar(c.refusal, c.pointer); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
