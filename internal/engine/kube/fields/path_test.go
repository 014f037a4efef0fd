package fields

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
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
		"an index into a map":        {item("A", 0), before, before},
		"an item of a missing list":  {fieldpath.MakePathOrDie("args", 0), before, before},
		"a missing item as a whole":  {item("C"), before, before},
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

func TestWhichItemAPathSelects(t *testing.T) {
	port := func(protocol string) any { return fieldpath.KeyByFields("port", 53, "protocol", protocol) }
	finalizer := value.NewValueInterface("b")
	for name, c := range map[string]struct {
		list        string
		element     any
		pointer     string
		isAmbiguous bool
	}{
		"an index":                         {"[a, b]", 1, "/l/1", false},
		"an index beyond the end":          {"[a, b]", 2, "", false},
		"a finalizer":                      {"[a, b]", finalizer, "/l/1", false},
		"a finalizer that is gone":         {"[a, c]", finalizer, "", false},
		"a key":                            {"[{port: 80, protocol: TCP}, {port: 53, protocol: TCP}]", port("TCP"), "/l/1", false},
		"another protocol":                 {"[{port: 53, protocol: UDP}]", port("TCP"), "", false},
		"a missing protocol":               {"[{port: 80}, {port: 53}]", port("TCP"), "/l/1", false},
		"an empty protocol":                {"[{port: 53, protocol: ''}]", port("TCP"), "/l/0", false},
		"the first item has the whole key": {"[{port: 53, protocol: UDP}, {port: 80}]", port("UDP"), "/l/0", false},
		"an empty protocol is not UDP":     {"[{port: 53, protocol: ''}, {port: 53, protocol: UDP}]", port("UDP"), "/l/1", false},
		"an empty name is a name":          {"[{name: ''}]", fieldpath.KeyByFields("name", "a"), "", false},
		"a text has no key":                {"[a]", port("TCP"), "", false},
		"two variables have one name":      {"[{name: a}, {name: b}, {name: a}]", fieldpath.KeyByFields("name", "a"), "/l/0", true},
	} {
		content := parsed(t, "{l: "+c.list+"}")
		path := fieldpath.MakePathOrDie("l", c.element)
		pointer, exists := PointerTo(content, path)
		if pointer != c.pointer || exists != (c.pointer != "") || IsSet(content, path) != exists {
			t.Errorf("%s: got %q, and it exists: %t", name, pointer, exists)
		}
		if got := IsAmbiguous(content, path); got != c.isAmbiguous {
			t.Errorf("%s: it is ambiguous: %t", name, got)
		}
	}
}

func TestANullExistsButIsNotSet(t *testing.T) {
	content := parsed(t, "{a: null}")
	for pointer, want := range map[string]bool{"/a": true, "/b": false} {
		if _, exists := At(content, PathOf(pointer)); exists != want || IsSet(content, PathOf(pointer)) {
			t.Errorf("%s exists: %t", pointer, exists)
		}
	}
}
