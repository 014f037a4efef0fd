package fields

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func parsed(t *testing.T, text string) map[string]any {
	t.Helper()
	var content map[string]any
	if err := yaml.Unmarshal([]byte(text), &content); err != nil {
		t.Fatal(err)
	}
	return content
}

func TestShow(t *testing.T) {
	long := strings.Repeat("x", elisionLimit+1)
	for name, c := range map[string]struct {
		manifest, secret string
		ignored          []string
		want             string
	}{
		"the data of a Secret is always masked":   {`{apiVersion: v1, kind: Secret, data: {a: b}}`, "/none", nil, `{apiVersion: v1, kind: Secret, data: {a: "(sensitive, v1)"}}`},
		"a secret map is masked as a whole":       {`{spec: {a: {b: c}, d: e}}`, "/spec/a", nil, `{spec: {a: "(sensitive, v1)", d: e}}`},
		"a long secret leaves no digest":          {`{a: ` + long + `}`, "/a", nil, `{a: "(sensitive, v1)"}`},
		"a long text is elided":                   {`{a: ` + long + `}`, "/none", nil, `{a: "` + Elide(long) + `"}`},
		"a text that looks like a mask is elided": {`{a: "(sensitive, v1)"}`, "/none", nil, `{a: "` + Elide(Mask(1)) + `"}`},
		"an ignored secret shows no version":      {`{spec: {a: b}}`, "/spec/a", []string{"/spec"}, `{spec: "` + IgnoredMask + `"}`},
		"a text at the limit is shown":            {`{a: ` + long[1:] + `}`, "/none", nil, `{a: ` + long[1:] + `}`},
		"an item of a list is elided":             {`{a: [x, ` + long + `]}`, "/none", nil, `{a: [x, "` + Elide(long) + `"]}`},
		"a map in a list is searched":             {`{a: [{b: ` + long + `}]}`, "/none", nil, `{a: [{b: "` + Elide(long) + `"}]}`},
		"plain lines are shown":                   {`{a: "x\ny"}`, "/none", nil, `{a: "x\ny"}`},
		"one line is escaped by Terraform":        {`{a: "x\e[2J"}`, "/none", nil, `{a: "x\e[2J"}`},
		"lines that steer a terminal":             {`{a: "x\n\e[2J"}`, "/none", nil, `{a: "` + Elide("x\n\x1b[2J") + `"}`},
		"the ignored field is the secret":         {`{a: b}`, "/a", []string{"/a"}, `{a: "` + IgnoredMask + `"}`},
		"a similar name is not ignored":           {`{a: b, ab: c}`, "/ab", []string{"/a"}, `{a: "` + IgnoredMask + `", ab: "(sensitive, v1)"}`},
	} {
		obj := &unstructured.Unstructured{Object: parsed(t, c.manifest)}
		text, err := EncodeMasked(obj, map[string]bool{c.secret: false}, c.ignored, func(string) string { return Mask(1) })
		if diff := cmp.Diff(parsed(t, c.want), parsed(t, text)); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
		if diff := cmp.Diff(obj.Object, FillFromLive(parsed(t, text), parsed(t, c.manifest), c.ignored)); diff != "" {
			t.Errorf("%s: filling in does not restore the object:\n%s", name, diff)
		}
	}
}

func TestElideDrifted(t *testing.T) {
	script := strings.Repeat("x", elisionLimit+1)
	for name, c := range map[string]struct{ neighbour, live, want string }{
		"a password that has shifted": {Mask(1), "tiger", DriftedMask},
		"a long text beside a mask":   {Mask(1), script + "y", Elide(script + "y")},
		"an object without masks":     {"-c", "edited", Elide("edited")},
	} {
		if got := ElideDrifted(map[string]any{"args": []any{c.neighbour, Elide(script)}}, c.live); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestADriftedNumberBesideASecretLeavesNoDigest(t *testing.T) {
	if got := ElideDrifted(map[string]any{"pin": Mask(1)}, int64(4711)); got != DriftedMask {
		t.Errorf("got %s", got)
	}
}

func TestWhichPointersAreMasked(t *testing.T) {
	secret := &unstructured.Unstructured{Object: parsed(t, `{apiVersion: v1, kind: Secret, data: {k: v}, a: {b: c}, ab: d}`)}
	for name, c := range map[string]struct{ secrets, want string }{
		"the data":                        {"", "/data/k"},
		"the data is also a secret input": {"/a/b /ab /data/k", "/a/b /ab /data/k"},
		"a field that the object lacks":   {"/none", "/data/k"},
		"a field inside a masked map":     {"/a /a/b", "/a /data/k"},
		"a field with a similar name":     {"/a /ab", "/a /ab /data/k"},
	} {
		secrets := map[string]bool{}
		for pointer := range strings.FieldsSeq(c.secrets) {
			secrets[pointer] = false
		}
		if got := strings.Join(PointersToMask(secret, secrets), " "); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhatIsElidedWithoutMasks(t *testing.T) {
	const (
		definition = "apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, "
		versions   = "spec: {versions: [{name: v0}, {schema: {a: b}}]}"
	)
	for name, c := range map[string]struct{ manifest, want string }{
		"the schemas of a CRD":           {definition + versions, definition + "spec: {versions: [{name: v0}, {schema: '" + Elide(`{"a":"b"}`) + "'}]}"},
		"the same field of another kind": {"apiVersion: a.example/v1, kind: A, " + versions, "apiVersion: a.example/v1, kind: A, " + versions},
		"a text that looks like a mask":  {"a: '" + Mask(1) + "'", "a: '" + Elide(Mask(1)) + "'"},
	} {
		if diff := cmp.Diff(parsed(t, "{"+c.want+"}"), Elided(parsed(t, "{"+c.manifest+"}"))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// masks spells out the masks and the elision in the rows of tables.
var masks = strings.NewReplacer(
	"MASK", "'"+Mask(1)+"'", "IGNORED", "'"+IgnoredMask+"'", "DRIFTED", "'"+DriftedMask+"'", "ELIDED", "'"+Elide("long")+"'")

func TestWhichLiveValueFillsAMask(t *testing.T) {
	for name, c := range map[string]struct{ inState, live, ignored, want string }{
		"a secret":                         {"{a: MASK, b: 1}", "{a: x, b: 2}", "", "{a: x, b: 1}"},
		"a secret that is gone":            {"{a: MASK}", "{}", "", "{a: MASK}"},
		"an ignored field":                 {"{a: IGNORED}", "{a: x}", "/a", "{a: x}"},
		"an ignored field that is gone":    {"{a: IGNORED, b: IGNORED}", "{b: x}", "/a /b", "{b: x}"},
		"a secret follows its item":        {"{l: [{name: a, v: MASK}]}", "{l: [{name: b, v: 1}, {name: a, v: 2}]}", "", "{l: [{name: a, v: 2}]}"},
		"an ignored field keeps its index": {"{l: [{name: a, v: IGNORED}]}", "{l: [{name: b, v: 1}, {name: a, v: 2}]}", "/l/0/v", "{l: [{name: a, v: 1}]}"},
		"an item of another name":          {"{l: [{name: a, v: MASK}]}", "{l: [{name: b, v: 1}]}", "", "{l: [{name: a, v: 1}]}"},
	} {
		got := FillFromLive(parsed(t, masks.Replace(c.inState)), parsed(t, c.live), strings.Fields(c.ignored))
		if diff := cmp.Diff(parsed(t, masks.Replace(c.want)), got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhichLiveValuesGetAHash(t *testing.T) {
	key := []byte("key")
	for name, c := range map[string]struct {
		inState string
		want    map[string]string
	}{
		"long texts":               {"{a: ELIDED, b: ELIDED}", map[string]string{"/a": object.KeyedHash(key, "1"), "/b": object.KeyedHash(key, "2")}},
		"a long text that is gone": {"{c: ELIDED}", nil},
		"a secret":                 {"{a: MASK}", nil},
		"a short text":             {"{a: x}", nil},
	} {
		if diff := cmp.Diff(c.want, ElidedHashes(key, parsed(t, masks.Replace(c.inState)), parsed(t, "{a: 1, b: 2}"))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestAKeyThatSomebodyAddsToASecretIsMasked(t *testing.T) {
	for kind, want := range map[string]string{"Secret": "DRIFTED", "ConfigMap": "x"} {
		with := func(added string) map[string]any {
			return parsed(t, masks.Replace("{apiVersion: v1, kind: "+kind+", data: {own: MASK, added: "+added+"}}"))
		}
		content := with("x")
		CoverSecrets(content)
		if diff := cmp.Diff(with(want), content); diff != "" {
			t.Errorf("%s: %s", kind, diff)
		}
	}
}

func TestAPatternMasksEachIgnoredField(t *testing.T) {
	obj := &unstructured.Unstructured{Object: parsed(t, "{l: [{a: 1, b: 1}, {a: 2}]}")}
	got, err := EncodeMasked(obj, map[string]bool{"/l/1/a": false}, []string{"/l/*/a"}, func(string) string { return Mask(1) })
	if diff := cmp.Diff(parsed(t, masks.Replace("{l: [{a: IGNORED, b: 1}, {a: IGNORED}]}")), parsed(t, got)); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}

func TestWhichPointersAreWithinOthers(t *testing.T) {
	for pointer, want := range map[string]bool{"/data/a": true, "/data/a/b": true, "/data/ab": false, "/data": false} {
		if got := IsWithin(pointer, []string{"/spec", "/data/a"}); got != want {
			t.Errorf("%s: got %t", pointer, got)
		}
	}
}
