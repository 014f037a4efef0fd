package crd

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

func TestChangesOfASchema(t *testing.T) {
	t.Parallel()
	stricter := Changes{Stricter: []string{".a"}}
	for name, test := range map[string]struct {
		before, after string
		want          Changes
	}{
		"documentation is no change":       {"a: {description: x}", "a: {description: z, nullable: false}", Changes{}},
		"a field may be named description": {"", "description: {type: string}", Changes{Added: []string{".description"}}},
		"parts of a field do not count": {"a: {properties: {b: {}, c: {}}}", "d: {properties: {e: {default: 1}}}, f: {}",
			Changes{Added: []string{".d", ".f"}, Removed: []string{".a"}}},
		"an open object loses no field": {"a: {properties: {b: {}}}", "a: {x-kubernetes-preserve-unknown-fields: true}", Changes{}},
		"a closed object loses fields":  {"a: {x-kubernetes-preserve-unknown-fields: true}", "a: {}", Changes{Removed: []string{".a.*"}}},
		"items have fields":             {"a: {items: {properties: {b: {}}}}", "a: {items: {}}", Changes{Removed: []string{".a[].b"}}},
		"a required field is stricter":  {"a: {required: [b]}", "a: {required: [c, b]}", Changes{Stricter: []string{".a.c"}}},
		"another type is stricter":      {"a: {type: string}", "a: {type: integer, minimum: 1}", stricter},
		"a lower maximum is stricter":   {"a: {maxLength: 9}", "a: {maxLength: 8}", stricter},
		"wider bounds are not":          {"a: {minimum: 2, maximum: 9}", "a: {minimum: 1, maximum: 10}", Changes{}},
		"fewer choices are stricter":    {"a: {enum: [b, c]}", "a: {enum: [b, d]}", stricter},
		"more choices are not":          {"a: {enum: [b]}", "a: {enum: [c, b]}", Changes{}},
		"a new rule is stricter":        {"a: {}", "a: {x-kubernetes-validations: [{rule: self > 1}]}", stricter},
		"a new message is not": {
			"a: {x-kubernetes-validations: [{rule: self > 1}]}", "a: {x-kubernetes-validations: [{rule: self > 1, message: small}]}", Changes{},
		},
		"a new default is named": {"a: {default: 1}", "a: {default: 1}, b: {default: false}",
			Changes{Added: []string{".b"}, Defaults: []string{".b"}}},
		"so is another default": {"a: {default: 1}", "a: {default: 2}", Changes{Defaults: []string{".a"}}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			packed, err := Pack(withProperties(t, test.before), nil)
			if err != nil {
				t.Fatal(err)
			}
			before, err := Unpack(packed)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(test.want, Compare(before["v1"], SchemasOf(withProperties(t, test.after))["v1"])); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func withProperties(t *testing.T, properties string) *unstructured.Unstructured {
	t.Helper()
	return crdWith(t, "["+version("v1", "{properties: {"+properties+"}}")+"]")
}

func TestAGenerationIsPackedOnce(t *testing.T) {
	t.Parallel()
	pack := func(properties string, uid types.UID, generation int64, former []byte) []byte {
		live := withProperties(t, properties)
		live.SetUID(uid)
		live.SetGeneration(generation)
		packed, err := Pack(live, former)
		if err != nil {
			t.Fatal(err)
		}
		return packed
	}
	former := pack("a: {}", "first", 1, []byte("junk"))
	if !bytes.Equal(former, pack("b: {}", "first", 1, former)) {
		t.Error("the same generation was packed again")
	}
	if bytes.Equal(former, pack("b: {}", "first", 2, former)) || bytes.Equal(former, pack("b: {}", "second", 1, former)) {
		t.Error("a changed definition has kept its former schemas")
	}
}

func TestAnElidedSchemaIsUnknown(t *testing.T) {
	t.Parallel()
	if got := SchemasOf(crdWith(t, `[{name: v1, schema: "(1.0 KiB, sha256:00)"}]`)); len(got) > 0 {
		t.Errorf("got %v", got)
	}
	if _, err := Unpack([]byte("junk")); err == nil {
		t.Error("junk was unpacked")
	}
}
