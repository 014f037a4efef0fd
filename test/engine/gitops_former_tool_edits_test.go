package engine_test

import "testing"

func TestOnlyALaterWriteOfAFormerToolIsAnEdit(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"ConfigMap", "Secret"} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			with := func(value string) string {
				return "{apiVersion: v1, kind: " + kind + ", metadata: {name: x}, data: {k: " + value + "}}"
			}
			s := newRig(t).adoptedFrom("HashiCorp", with("b25l"), with("b25l"))
			s.write(with("dHdv"))
			s.wantNoWarning()

			s.editAs("HashiCorp", kind+"/x", `{"data": {"k": "c2l4"}}`)
			s.wantSays(s.planWarnings(), "modified outside Terraform", "set by HashiCorp")
		})
	}
}
