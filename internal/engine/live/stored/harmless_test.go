package stored

import (
	"testing"

	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
)

func TestObjectsAreReadOnlyInDoubt(t *testing.T) {
	t.Parallel()
	const a, ab, keepsUnknown = "properties: {a: {type: string}}", "properties: {a: {type: string}, b: {type: object}}", preservesUnknown + ": true, "
	aWith := func(keywords string) string { return "properties: {a: {type: string, " + keywords + "}}" }
	for name, test := range map[string]struct {
		before, after         string
		forLosses, forEffects bool
	}{
		"nothing changes":            {keepsUnknown + a, keepsUnknown + a, false, false},
		"an optional field is new":   {a, ab, false, false},
		"a choice is new":            {aWith("enum: [a]"), aWith("enum: [a, b]"), false, false},
		"limits are removed":         {aWith("pattern: a") + ", required: [a]", a, false, false},
		"a limit is new":             {a, aWith("maxLength: 1"), false, true},
		"a default is new":           {a, aWith("default: a"), false, true},
		"a keyword is not known":     {a, aWith("x-kubernetes-future: 1"), false, true},
		"a field is removed":         {ab, a, true, true},
		"a stored value gets a type": {keepsUnknown + a, keepsUnknown + ab, true, true},
	} {
		for question, want := range map[Question]bool{Losses: test.forLosses, AllEffects: test.forEffects} {
			if reads := len(transitions(crdWithSpec(t, "v1", test.before), crdWithSpec(t, "v1", test.after), question)) > 0; reads != want {
				t.Errorf("%s, question %d: reads is %v", name, question, reads)
			}
		}
	}
}

// For each pair of schemas that counts as harmless, the libraries of the API server find nothing in any object.
func TestHarmlessChangesHaveNoEffect(t *testing.T) {
	t.Parallel()
	const keepsUnknown = preservesUnknown + ": true"
	fields := []string{
		keepsUnknown, "x-kubernetes-int-or-string: true", "type: integer", "type: integer, format: int32", "type: integer, maximum: 1",
		"type: integer, maximum: 2", "type: string", "type: string, nullable: true", "type: string, enum: [a]", "type: string, enum: [a, b]",
		"type: string, maxLength: 1", "type: string, maxLength: 2", "type: string, pattern: ^a",
		"type: object, additionalProperties: true", "type: object, additionalProperties: {type: object}",
		"type: object, additionalProperties: {" + keepsUnknown + "}", "type: object, " + embedsResource + ": true, " + keepsUnknown,
	}
	for _, properties := range []string{
		"", "k: {type: string}", "k: {type: object}", "k: {type: string, default: a}", "k: {type: string}, kind: {type: string, enum: [B]}",
	} {
		object := "type: object, properties: {" + properties + "}"
		list := "type: array, items: {" + object + "}"
		fields = append(fields, object, object+", "+keepsUnknown, object+", required: [k]", object+", maxProperties: 0",
			object+", "+embedsResource+": true", list, list+", "+keepsUnknown)
	}
	var objects []map[string]any
	for _, value := range []string{"3", "9999999999", "b", "long", "null", "{}", "{k: a}", "{k: {l: 1}}", "[{k: {l: 1}}]", "{kind: A}"} {
		objects = append(objects, decoded(t, "spec: {f: "+value+"}").Object)
	}
	var schemas []*schema
	for _, field := range fields {
		if compiled := compile(crd.SchemasOf(crdWithSpec(t, "v1", "properties: {f: {"+field+"}}"))["v1"]); compiled != nil {
			schemas = append(schemas, compiled)
		}
	}
	if len(schemas) < len(fields)-1 { // An embedded resource needs properties.
		t.Fatalf("only %d of %d schemas are valid", len(schemas), len(fields))
	}
	for _, was := range schemas {
		for _, is := range schemas {
			changes, change := crd.Compare(was.source, is.source), transition{before: func() *schema { return was }, after: func() *schema { return is }}
			for _, written := range objects {
				obj := runtime.DeepCopyJSON(written)
				pruning.Prune(obj, was.structural, true)
				if isHarmless(was.source, is.source, changes, false) && len(change.lostFields(obj)) > 0 ||
					isHarmless(was.source, is.source, changes, true) && len(change.newViolations(t.Context(), obj)) > 0 {
					t.Errorf("%v is affected by the change from\n%v to\n%v", obj, was.source, is.source)
				}
			}
		}
	}
}
