package fields

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestWhereAFieldOfTheManifestIsInTheLiveObject(t *testing.T) {
	manifest := parsed(t, `{ports: [{port: 53, protocol: UDP, to: a}, {port: 53, to: a}, {port: 80, to: a}], rules: [{to: a}, {to: a}]}`)
	live := parsed(t, `{ports: [{port: 53, protocol: TCP}, {port: 53, protocol: UDP}], rules: [{to: b}]}`)
	port := func(number int, protocol string) fieldpath.Path {
		return fieldpath.MakePathOrDie("ports", fieldpath.KeyByFields("port", number, "protocol", protocol))
	}
	keys := ItemKeys{Manifest: fieldpath.NewSet(port(53, "UDP"), port(53, "TCP"), port(80, "TCP"))}

	for name, c := range map[string]struct {
		pointer, want string
		hasItems      bool
	}{
		"an item has moved":                    {"/ports/0/to", "/ports/1/to", true},
		"its key has a default":                {"/ports/1/to", "/ports/0/to", true},
		"an item is new":                       {"/ports/2/to", "/ports/2/to", false},
		"an item is not around itself":         {"/ports/2", "/ports/2", true},
		"a list without keys goes by position": {"/rules/0/to", "/rules/0/to", true},
		"a further position is new":            {"/rules/1/to", "/rules/1/to", false},
	} {
		if got, hasItems := keys.InLive(c.pointer, manifest, live); got != c.want || hasItems != c.hasItems {
			t.Errorf("%s: got %s and %t, want %s and %t", name, got, hasItems, c.want, c.hasItems)
		}
	}
}
