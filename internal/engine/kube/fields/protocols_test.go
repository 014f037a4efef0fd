package fields

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestWhichKeysGetTheDefaultProtocol(t *testing.T) {
	for name, c := range map[string]struct{ field, sent, want string }{
		"an empty protocol": {"protocol", "", "TCP"},
		"UDP":               {"protocol", "UDP", "UDP"},
		"an empty name":     {"name", "", ""},
	} {
		with := func(text string) *fieldpath.Set {
			return fieldpath.NewSet(fieldpath.MakePathOrDie("ports", fieldpath.KeyByFields(c.field, text), "port"))
		}
		if got := WithDefaultProtocols(with(c.sent)); !got.Equals(with(c.want)) {
			t.Errorf("%s: got %s", name, got)
		}
	}
}
