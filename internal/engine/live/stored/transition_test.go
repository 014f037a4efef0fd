package stored

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
)

func decoded(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

// crdWithSpec returns a CRD that stores and serves one version, whose spec has the given keywords.
func crdWithSpec(t *testing.T, version, spec string) *unstructured.Unstructured {
	t.Helper()
	return decoded(t, "spec: {versions: [{name: "+version+", served: true, storage: true, "+
		"schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, "+spec+"}}}}}]}")
}

func effectsOf(t *testing.T, live, manifest *unstructured.Unstructured, spec string) []string {
	t.Helper()
	found := survey{question: AllEffects}
	obj := decoded(t, "{apiVersion: a.io/v1, kind: A, metadata: {name: x}, spec: {"+spec+"}}")
	found.examine(t.Context(), obj, transitions(live, manifest, AllEffects))
	return found.Lines()
}

func TestEffectsOnAnObject(t *testing.T) {
	t.Parallel()
	const a, ab = "properties: {a: {type: string}}", "properties: {a: {type: string}, b: {type: integer}}"
	aWith := func(keywords string) string { return "properties: {a: {type: string, " + keywords + "}}" }
	rule := func(text string) string { return aWith("x-kubernetes-validations: [{" + text + "}]") }
	withDefault := strings.Replace(ab, "integer", "integer, default: 3", 1)
	list := func(keywords string) string { return "properties: {l: {type: array, " + keywords + "}}" }
	for name, test := range map[string]struct{ before, after, spec, want string }{
		"an unused field may go":         {ab, a, "a: secret", ""},
		"a used field is lost":           {ab, a, "b: 0", ".spec.b would be lost"},
		"a default is no loss":           {withDefault, a, "b: 3", ""},
		"another value is a loss":        {withDefault, a, "b: 4", ".spec.b would be lost"},
		"an open object keeps its value": {ab, "x-kubernetes-preserve-unknown-fields: true", "b: 1", ""},
		"a closed object does not":       {"x-kubernetes-preserve-unknown-fields: true", a, "c: {}", ".spec.c would be lost"},
		"an item loses a field": {
			list("items: {type: object, " + ab + "}"), list("items: {type: object, " + a + "}"),
			"l: [{a: secret}, {b: 1}]", ".spec.l[1].b would be lost",
		},
		"a required field is missing":    {ab, ab + ", required: [b]", "a: secret", ".spec.b is required"},
		"a default fills it":             {ab, withDefault + ", required: [b]", "a: secret", ""},
		"an old violation is not new":    {a + ", required: [a]", ab + ", required: [a]", "", ""},
		"the type changes":               {a, "properties: {a: {type: integer}}", "a: secret", ".spec.a has the wrong type or format"},
		"a format does not show a value": {a, aWith("format: date"), "a: secret", ".spec.a has the wrong type or format"},
		"a choice is gone":               {a, aWith("enum: [b]"), "a: secret", ".spec.a has a value that is not supported"},
		"a pattern is named":             {a, aWith("pattern: ^b"), "a: secret", ".spec.a should match '^b'"},
		"a list becomes a set": {
			list("items: {type: string}"), list("x-kubernetes-list-type: set, items: {type: string}"),
			"l: [secret, secret]", ".spec.l[1] is a duplicate",
		},
		"a rule is named":              {a, rule("rule: size(self) < 3"), "a: secret", ".spec.a breaks the rule size(self) < 3"},
		"its message is shown":         {a, rule("rule: size(self) < 3, message: long"), "a: secret", ".spec.a breaks a rule: long"},
		"a computed message is not":    {a, rule("rule: size(self) < 3, messageExpression: self"), "a: secret", ".spec.a is invalid"},
		"a rule about changes is fine": {a, rule("rule: self != oldSelf"), "a: secret", ""},
		"so is a rule for new objects": {a, rule("rule: oldSelf.hasValue(), optionalOldSelf: true"), "a: secret", ""},
		"so is an unknown function":    {a, rule("rule: self.ofALaterKubernetes()"), "a: secret", ""},
		"a broken schema is skipped":   {ab, "properties: {a: {}}", "b: 1", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := effectsOf(t, crdWithSpec(t, "v1", test.before), crdWithSpec(t, "v1", test.after), test.spec)
			if diff := cmp.Diff(test.want, strings.TrimPrefix(strings.Join(got, "\n"), "x: ")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestANewStorageVersionPrunes(t *testing.T) {
	t.Parallel()
	live, manifest := crdWithSpec(t, "v1", "properties: {a: {type: string}}"), crdWithSpec(t, "v2", "properties: {b: {type: string}}")
	if diff := cmp.Diff([]string{"x: .spec.a would be lost"}, effectsOf(t, live, manifest, "a: c")); diff != "" {
		t.Error(diff)
	}
	if err := unstructured.SetNestedField(manifest.Object, "Webhook", "spec", "conversion", "strategy"); err != nil {
		t.Fatal(err)
	}
	if got := effectsOf(t, live, manifest, "a: c"); len(got) > 0 {
		t.Errorf("the webhook converts the object, but got %q", got)
	}
}

// The plan examines the objects before the API server has seen the new schema, and may refuse it.
func TestInvalidSchemasEndNoPlan(t *testing.T) {
	t.Parallel()
	const (
		rule  = "x-kubernetes-validations: [{rule: 'self == oldSelf'}, {rule: 'size(self) < 0', fieldPath: '.x['}], "
		asMap = "type: array, x-kubernetes-list-type: map, "
		keyed = asMap + "x-kubernetes-list-map-keys: [k], "
		item  = "items: {type: object, properties: {k: {type: object, default: {}}}}"
	)
	live := crdWithSpec(t, "v1", "x-kubernetes-preserve-unknown-fields: true")
	for _, field := range []string{
		"type: integer, multipleOf: 0", "type: string, pattern: '('", "type: array, x-kubernetes-list-type: tree, items: {type: integer}",
		asMap + item, keyed + item, keyed + "items: {type: integer}", keyed + "items: {x-kubernetes-preserve-unknown-fields: true}",
		"type: array, x-kubernetes-list-type: set, " + item, "type: object, x-kubernetes-embedded-resource: true, additionalProperties: true",
		"type: array, items: [{type: integer}]", "type: object, additionalProperties: false", "$ref: '#/a'", "type: object, default: [1]",
		"type: object, allOf: [{$ref: '#/a'}]", "type: string, format: byte", "type: integer, enum: [{}]",
	} {
		for _, value := range []string{"", "f: 1", "f: text", "f: [1, 1]", "f: [{k: {}}, {k: {}}, {}]", "f: {k: null}", "f: [null]"} {
			for _, rules := range []string{"", rule} {
				effects := effectsOf(t, live, crdWithSpec(t, "v1", "properties: {f: {"+rules+field+"}}"), value)
				if len(effects) > 1 {
					t.Errorf("one object has the lines %q", effects)
				}
			}
		}
	}
}
