package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestPutAndRemove(t *testing.T) {
	const before = `{env: [{name: A, value: a}, {name: B}]}`
	item := func(name string, more ...any) fieldpath.Path {
		return fieldpath.MakePathOrDie(append([]any{"env", fieldpath.KeyByFields("name", name)}, more...)...)
	}
	for name, c := range map[string]struct {
		path         fieldpath.Path
		put, removed string
	}{
		"a field of an item":         {item("A", "value"), `{env: [{name: A, value: x}, {name: B}]}`, `{env: [{name: A}, {name: B}]}`},
		"a whole item":               {item("A"), `{env: [x, {name: B}]}`, `{env: [{name: B}]}`},
		"a missing item stays away":  {item("C", "value"), before, before},
		"missing maps are filled in": {PathOf("/a/b~1c"), `{a: {b/c: x}, env: [{name: A, value: a}, {name: B}]}`, before},
	} {
		put, removed := parsed(t, before), parsed(t, before)
		Put(put, c.path, "x")
		Remove(removed, c.path)
		if diff := cmp.Diff(parsed(t, c.put), put) + cmp.Diff(parsed(t, c.removed), removed); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}

func TestAPortWithoutAProtocolIsNotItsUDPTwin(t *testing.T) {
	const tcp, udp = "{port: 53, name: TCP}", "{port: 53, protocol: UDP, name: UDP}"
	for _, ports := range []string{tcp + ", " + udp, udp + ", " + tcp} {
		for _, protocol := range []string{"TCP", "UDP"} {
			path := fieldpath.MakePathOrDie("ports", fieldpath.KeyByFields("port", 53, "protocol", protocol), "name")
			if got, _ := At(parsed(t, "{ports: ["+ports+"]}"), path); got != protocol {
				t.Errorf("%s of %s is %v", path, ports, got)
			}
		}
	}
}
