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

func TestWhereALiveFieldIsInTheManifest(t *testing.T) {
	manifest := parsed(t, `{l: [{name: a, env: [{name: x, v: 1}, {name: z, v: 1}]}]}`)
	live := parsed(t, `{l: [{name: b, env: [{name: z, v: 1}]}, {name: a, env: [{name: z, v: 1}]}]}`)
	named := func(name string) any { return fieldpath.KeyByFields("name", name) }
	keyed := fieldpath.NewSet()
	for _, name := range []string{"a", "b"} {
		keyed.Insert(fieldpath.MakePathOrDie("l", named(name)))
		keyed.Insert(fieldpath.MakePathOrDie("l", named(name), "env", named("z")))
	}

	for name, c := range map[string]struct {
		keys          ItemKeys
		pointer, want string
		hasItems      bool
	}{
		"both items have moved":       {ItemKeys{Live: keyed}, "/l/1/env/0/v", "/l/0/env/1/v", true},
		"a sidecar has that variable": {ItemKeys{Live: keyed}, "/l/0/env/0/v", "/l/0/env/0/v", false},
		"no keys are known":           {ItemKeys{}, "/l/0/env/0/v", "/l/0/env/0/v", true},
	} {
		if got, hasItems := c.keys.InManifest(c.pointer, manifest, live); got != c.want || hasItems != c.hasItems {
			t.Errorf("%s: got %s and %t", name, got, hasItems)
		}
	}
}

func TestAPortWithoutAProtocolIsNotMistakenForItsTwin(t *testing.T) {
	manifest := parsed(t, `{ports: [{port: 53, protocol: SCTP, to: a}, {port: 53, to: a}]}`)
	live := parsed(t, `{ports: [{port: 53, protocol: TCP}, {port: 53, protocol: SCTP}]}`)
	keys := ItemKeys{Manifest: fieldpath.NewSet()}
	for _, protocol := range []string{"SCTP", "TCP"} {
		keys.Manifest.Insert(fieldpath.MakePathOrDie("ports", fieldpath.KeyByFields("port", 53, "protocol", protocol)))
	}
	if got, _ := keys.InLive("/ports/1/to", manifest, live); got != "/ports/0/to" {
		t.Errorf("got %s", got)
	}
}
