package postbuild

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/envsubst"
	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v2"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// place is a field of a manifest. The manifest has "HERE" in that field.
type place string

const (
	aPod     = "apiVersion: v1\nkind: Pod\nmetadata: {name: p}\nspec: "
	aWidget  = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w}\nspec: "
	settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n"

	inData      place = settings + "data: {a: HERE, z: other}"
	inSecret    place = "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {a: HERE, z: other}"
	inLabel     place = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w, labels: {a: HERE}}"
	inTemplate  place = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: d}\nspec: {template: {metadata: {annotations: {a: HERE}}}}"
	inEnv       place = aPod + "{containers: [{env: [{name: A, value: HERE}]}]}"
	inCustomEnv place = aWidget + "{server: {env: [{name: A, value: HERE}]}}"
	inArg       place = aPod + "{containers: [{args: [first, HERE, last]}]}"
	inArgs      place = aPod + "{containers: [{args: HERE}]}"
	inSelector  place = aPod + "{nodeSelector: HERE}"
	inOptional  place = aPod + "{priorityClassName: HERE}"
	inBool      place = aPod + "{hostNetwork: HERE}"
	inMode      place = aPod + "{volumes: [{secret: {defaultMode: HERE}}]}"
	inQuantity  place = aPod + "{containers: [{resources: {limits: {cpu: HERE}}}]}"
	inPort      place = aPod + "{containers: [{livenessProbe: {httpGet: {port: HERE}}}]}"
	inListItem  place = aPod + "{tolerations: [HERE]}"
	inReplicas  place = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: d}\nspec: {replicas: HERE}"
	inUnknown   place = aWidget + "{a: HERE, z: other}"
	inAnyItem   place = aWidget + "{a: [HERE, other]}"
)

var stringPlaces = []place{inData, inSecret, inLabel, inTemplate, inEnv, inCustomEnv, inArg}

// with returns the manifest with a value in the field.
func (p place) with(t *testing.T, value any) object.Manifest {
	t.Helper()
	manifest := manifestsOf(t, string(p))[0]
	var put func(any) any
	put = func(found any) any {
		switch v := found.(type) {
		case map[string]any:
			for key, item := range v {
				v[key] = put(item)
			}
		case []any:
			for i, item := range v {
				v[i] = put(item)
			}
		case string:
			if v == "HERE" {
				return value
			}
		}
		return found
	}
	put(manifest.Object.Object)
	return manifest
}

func variablesWith(value string) map[string]string {
	return map[string]string{"V": value, "q": `"`, "s": "'", "EMPTY": ""}
}

// substituted returns the whole object for a text in the field, and a value of V.
func (p place) substituted(t *testing.T, text, value string) map[string]any {
	t.Helper()
	got, err := Apply(t.Context(), []object.Manifest{p.with(t, text)}, Spec{Variables: variablesWith(value)}, options)
	if err != nil {
		t.Fatalf("%s with %q: %v", text, value, err)
	}
	return got[0].Object.Object
}

func (p place) expect(t *testing.T, text, value string, want any) {
	t.Helper()
	if diff := cmp.Diff(p.with(t, want).Object.Object, p.substituted(t, text, value)); diff != "" {
		t.Errorf("%s with %q: -want +got:\n%s", text, value, diff)
	}
}

func TestValueOfAField(t *testing.T) {
	for title, test := range map[string]struct {
		at          place
		text, value string
		want        any
	}{
		"JSON stays a string in a ConfigMap":      {inData, "${V}", `{"a": 1}`, `{"a": 1}`},
		"a default stays a string":                {inEnv, "${NONE:-8080}", "", "8080"},
		"only the last line break is removed":     {inSecret, "${V}", "one\r\ntwo\r\n", "one\r\ntwo"},
		"quotes as variables keep a backslash":    {inUnknown, "${q}${V}${q}", `C:\temp`, `C:\temp`},
		"a comment after quotes is kept":          {inData, "${V}", `"a" #b`, `"a" #b`},
		"a list gets strings where it needs them": {inArgs, "${V}", "[--port, 8080, no]", []any{"--port", "8080", "no"}},
		"so does a map":                           {inSelector, "${V}", "{version: 1.10}", map[string]any{"version": "1.10"}},
		"a comment is no part of a number":        {inReplicas, "${V}", "3 #4", "3 #4"},
		"a version keeps its zero":                {inUnknown, "${V}", "1.10", "1.10"},
		"leading zeros stay":                      {inUnknown, "${V}", "007", "007"},
		"a commit is no number":                   {inUnknown, "${V}", "12e3", "12e3"},
		"a word can be a boolean":                 {inUnknown, "${V}", "no", false},
		"a number too long for 64 bits":           {inUnknown, "${V}", "123456789012345678901", "123456789012345678901"},
		"a list with a comment":                   {inUnknown, "${V}", "[a] #b", "[a] #b"},
		"a list with a tag":                       {inUnknown, "${V}", "[!a b]", "[!a b]"},
		"a list with an anchor":                   {inUnknown, "${V}", "[&a b, *a]", "[&a b, *a]"},
		"a map with a key twice":                  {inUnknown, "${V}", "{a: 1, a: 2}", "{a: 1, a: 2}"},
		"a part of an item does not split it":     {inAnyItem, "echo ${V}", "a: b", "echo a: b"},
	} {
		t.Run(title, func(t *testing.T) { test.at.expect(t, test.text, test.value, test.want) })
	}
}

var awkward = []string{
	"#", " #", "!", "!!str ", "&", "&a ", "*", "*a", ": ", ":", "- ", "-", "? ", "|", ">", "%", "@", "`", ",", "[", "]", "{", "}", `"`, "'", `\`, `\n`,
	" ", "\t", "---", "...", "<<", "=", "~", "$", "$$", "${V}", "\x00", "\x1b", "\u0085", "\u00a0", "\u2028", "\ufeff", "é", "Shop", "a",
	"8080", "1.10", "007", "0x1f", "1e3", "1_000", ".inf", "no", "y", "true", "null", "2024-01-01", "12:30",
}

// awkwardValues returns each awkward piece alone, and random sequences of them.
func awkwardValues(seed uint64) []string {
	random := rand.New(rand.NewPCG(seed, 0))
	values := append([]string{}, awkward...)
	for range 150 {
		var value strings.Builder
		for range 2 + random.IntN(4) {
			value.WriteString(awkward[random.IntN(len(awkward))])
		}
		values = append(values, value.String())
	}
	return values
}

func TestAVariableKeepsItsValue(t *testing.T) {
	for _, seed := range testneed.Seeds(30, 1) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			for _, value := range awkwardValues(seed) {
				checkKept(t, value)
			}
		})
	}
}

func checkKept(t *testing.T, value string) {
	t.Helper()
	trimmed := strings.Trim(value, blanks)
	ownQuotes := len(trimmed) > 1 && strings.ContainsAny(trimmed[:1], `"'`) && strings.HasSuffix(trimmed, trimmed[:1])
	for _, at := range stringPlaces {
		if !ownQuotes {
			at.expect(t, "${V}", value, value)
		}
	}
	for _, at := range []place{inData, inArg, inUnknown, inAnyItem} {
		at.expect(t, "a ${V} z", value, "a "+value+" z")
		at.expect(t, "a: ${V}", value, "a: "+value)
		at.expect(t, "a\n${V}\n", value, "a\n"+value+"\n")
		at.expect(t, "${q}${V}${q}", value, value)
		at.expect(t, "${s}${V}${s}", value, value)
	}
	// In a field of unknown type, a scalar still reads the same, and other fields are not touched.
	got := inUnknown.substituted(t, "${V}", value)["spec"].(map[string]any)["a"]
	inUnknown.expect(t, "${V}", value, got)
	switch got.(type) {
	case []any, map[string]any, bool:
	default:
		if text := object.LeafText(got); text != value && !ownQuotes && value != "~" {
			t.Errorf("%q has become %s", value, text)
		}
	}
}

// asFlux replaces the variables in the printed object, and parses it again.
func asFlux(t *testing.T, manifest object.Manifest, variables map[string]string) any {
	t.Helper()
	printed, err := yaml.Marshal(manifest.Object.Object)
	if err != nil {
		t.Fatal(err)
	}
	text, err := envsubst.Eval(string(printed), func(name string) (string, bool) {
		value, ok := variables[name]
		return strings.ReplaceAll(value, "\n", ""), ok
	})
	if err != nil {
		t.Fatal(err)
	}
	value, err := object.DecodeValue([]byte(text))
	if err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	return value
}

// Wherever the way of Flux gives a valid object and loses nothing, the result is the same.
func TestOrdinaryValuesAsInFlux(t *testing.T) {
	compare := func(at place, texts, values []string) {
		t.Helper()
		for _, text := range texts {
			for _, value := range values {
				if diff := cmp.Diff(asFlux(t, at.with(t, text), variablesWith(value)), any(at.substituted(t, text, value))); diff != "" {
					t.Errorf("%s with %q: -Flux +ours:\n%s", text, value, diff)
				}
			}
		}
	}
	alone := []string{"${V}", "${NONE:-${V}}"}
	words := []string{"", "shop", "two words", "v1.2.3", "https://example.com/a?b=c#d", "10Gi", "a,b", "é", "one\n", "crlf\r\n", "2024-01-01", "dGVzdA=="}
	for _, at := range append([]place{inUnknown, inAnyItem, inOptional}, stringPlaces...) {
		compare(at, []string{"${V}", "${V:-none}", "${V^^}", "x-${V}", "${V} ${EMPTY}", "$${V}", "one\n${V}\n"}, words)
		compare(at, []string{"${q}${V}${q}", "${s}${V}${s}", `${q}a\n${V}${q}`, `${Q:="}${V}${Q:="}`, "a: ${V}", "{${V}}", `"${V}"`, "it's ${V}"},
			[]string{"", "shop", "8080", "1.10", "no", "null"})
		compare(at, []string{"${V} one\n", strings.Repeat("word ${V} ", 30) + "end", strings.Repeat("a: ${V} ", 30)}, []string{"", "shop"})
		compare(at, alone, []string{`"8080"`, "'007'", `"a\nb"`, "'it''s'", `"Shop #2"`, `""`})
		compare(at, []string{`${V:-"8080"}`, "${V:='no'}", strings.Repeat("word ", 40) + "${V:-a b}"}, []string{""})
	}
	compare(inReplicas, append(alone, "1${V}"), []string{"3", "0", "3\n", "3 ", ""})
	compare(inMode, alone, []string{"0644", "420", "0x1a4"})
	compare(inBool, alone, []string{"true", "False", "yes", "off", "null"})
	compare(inQuantity, alone, []string{"1", "0.50", "1.0", "500m"})
	compare(inPort, alone, []string{"8080", "http"})
	compare(inOptional, alone, []string{"null", "~"})
	compare(inArgs, alone, []string{"[]", "[a, b]", `["--port", "8080"]`})
	compare(inSelector, alone, []string{"{}", "{disk: ssd}", `{"a":"#1"}`})
	compare(inListItem, alone, []string{"operator: Exists", "{key: a, tolerationSeconds: 5}"})
	for _, at := range []place{inUnknown, inAnyItem} {
		compare(at, alone, []string{"8080", "-1", "0.25", "9007199254740993", "true", "False", "no", "on", "null", "~", "[1, a]", `{"a": {"b": [1.0, null]}}`, "{a: yes}"})
	}
}
