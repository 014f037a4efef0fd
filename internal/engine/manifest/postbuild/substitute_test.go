package postbuild

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestSubstitute(t *testing.T) {
	variables := map[string]string{
		"NAME": "shop", "REPLICAS": "3", "LONG": "9007199254740993", "ON": "true", "EMPTY": "", "q": `"`, "LINES": "one\ntwo\n",
		"SECRET": secret, "LIST": "[a, b]", "MAP": "a: b: " + secret, "_x1": "under",
	}
	replaced := func(in, want string) outcome {
		return outcome{objects: config(in), spec: Spec{Variables: variables}, want: config(want)}
	}
	// The type of a field in a custom resource is not known.
	typed := func(in, want string) outcome {
		return outcome{objects: widget(in), spec: Spec{Variables: variables}, want: widget(want)}
	}
	refused := func(in string, errs ...string) outcome {
		return outcome{objects: config(in), spec: Spec{Variables: variables}, errs: errs}
	}
	tests := map[string]outcome{
		"a variable is replaced":                         replaced("x-${NAME}-${_x1}", "x-shop-under"),
		"a number is a number":                           typed("${REPLICAS}", "3"),
		"a long number is exact":                         typed("${LONG}", "9007199254740993"),
		"a boolean is a boolean":                         typed("${ON}", "true"),
		"a list is a list":                               typed("${LIST}", "[a, b]"),
		"quotes of a manifest are lost in rendering":     typed(`"${REPLICAS}"`, "3"),
		"quotes that are a variable keep a text":         typed("${q}${REPLICAS}${q}", `"3"`),
		"an empty variable alone is null":                replaced("${EMPTY}", "null"),
		"a value only loses its last line break":         replaced("<${LINES}>", `"<one\ntwo>"`),
		"a default for what is not defined":              replaced("${NONE:-a b}", "a b"),
		"a default for what is empty":                    replaced("${EMPTY:=x}", "x"),
		"no default for what is defined":                 replaced("${NAME:-x}", "shop"),
		"an empty default":                               replaced("<${NONE:-}>", "<>"),
		"a default with a variable":                      replaced("${NONE:-${NAME}}", "shop"),
		"upper case":                                     replaced("${NAME^^}", "SHOP"),
		"a part":                                         replaced("${NAME:1:2}", "ho"),
		"a replacement":                                  replaced("${NAME/shop/store}", "store"),
		"without a prefix":                               replaced("${NAME#sh}", "op"),
		"the length":                                     replaced("<${#NAME}>", "<4>"),
		"$$ is $":                                        replaced("cost $$5, $${NAME}", "cost $5, ${NAME}"),
		"$ without braces is no variable":                replaced("$NAME $(NAME) $5", "$NAME $(NAME) $5"),
		"other texts stay texts":                         replaced("<$$>\n  b: \"0123\"\n  c: \"yes\"\n  d: \"2024-01-01\"\n  e: \"1e3\"\n  f: \"0x1f\"\n  g: \"12:30:45\"\n  h: \"null\"\n  i: \"~\"\n  j: \" x\"\n  k: \"a: b\"\n  l: \"#\"\n  m: \"=\"\n  s: \"<<\"\n  o: \"1_000\"\n  p: \".5\"\n  q: \"n\"\n  r: \"\\x7f\\t\\u2028\"", "<$>\n  b: \"0123\"\n  c: \"yes\"\n  d: \"2024-01-01\"\n  e: \"1e3\"\n  f: \"0x1f\"\n  g: \"12:30:45\"\n  h: \"null\"\n  i: \"~\"\n  j: \" x\"\n  k: \"a: b\"\n  l: \"#\"\n  m: \"=\"\n  s: \"<<\"\n  o: \"1_000\"\n  p: \".5\"\n  q: \"n\"\n  r: \"\\x7f\\t\\u2028\""),
		"numbers beside a variable are exact":            replaced("${NAME}\n  n: 9223372036854775807\n  m: -9007199254740993\n  f: 0.1\n  g: 1e30", "shop\n  n: 9223372036854775807\n  m: -9007199254740993\n  f: 0.1\n  g: 1e30"),
		"a text of several lines":                        replaced("|\n    #!/bin/sh\n    echo ${NAME} $$PATH\n\n    exit 0\n", "|\n    #!/bin/sh\n    echo shop $PATH\n\n    exit 0\n"),
		"a long line is not cut":                         replaced(strings.Repeat("word ", 60)+"${NONE:-a  b} end", strings.Repeat("word ", 60)+"a  b end"),
		"a value with a mark of YAML in a text of lines": replaced("|\n    first\n    ${MAP}\n", "|\n    first\n    a: b: "+secret+"\n"),
		"a value with a mark of YAML elsewhere":          replaced("${MAP}", `"a: b: `+secret+`"`),
		"what is not defined is refused": refused("${NOPE}-${SECRET}\n  b: [{c: \"${ALSO/x/y} ${NOPE}\"}]",
			"no value for ALSO (in data.b[0].c), NOPE (in data.a). Set it in substitute, or add a default with ${ALSO:-default}"),
		"what is no variable is refused":     refused("x\n  run.sh: \"echo ${NAME ${SECRET}\"", `data.run.sh contains "${" without a valid variable`),
		"a variable after a NUL is needed":   refused(`"$$\0${NOPE}"`, "no value for NOPE (in data.a)"),
		"a variable in a function is needed": refused("${NAME:-${NOPE}}", "no value for NOPE (in data.a)"),
	}
	for title, test := range tests {
		t.Run(title, test.check)
	}
}

func TestSubstituteWholeObjects(t *testing.T) {
	variables := map[string]string{"NAME": "shop", "VERSION": "1.25", "SECRET": secret, "NOTHING": ""}
	service := "apiVersion: v1\nkind: Service\nmetadata: {name: \"${NAME}\"}\n"
	tests := map[string]outcome{
		"names and keys": {
			objects: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \"${NAME}-x\", namespace: \"${NAME}\"}\ndata: {\"${NAME}.txt\": a}\n",
			spec:    Spec{Variables: variables},
			want:    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop-x, namespace: shop}\ndata: {shop.txt: a}\n",
		},
		"without variables nothing is replaced": {
			objects: config("${NAME} $$"), spec: Spec{}, want: config("${NAME} $$"),
		},
		"the label of Flux keeps an object": {
			objects: configWith("{name: c, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled, b: null}}", "${X} $$"),
			spec:    Spec{Variables: variables},
			want:    configWith("{name: c, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled, b: null}}", "${X} $$"),
		},
		"so does its annotation, and ours": {
			objects: configWith("{name: c, annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}}", "${X}") + "---\n" +
				configWith("{name: d, annotations: {terraform-provider-component/disableSubstitution: 'true'}}", "${Y}"),
			spec: Spec{Variables: variables},
			want: configWith("{name: c, annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}}", "${X}") + "---\n" +
				configWith("{name: d, annotations: {terraform-provider-component/disableSubstitution: 'true'}}", "${Y}"),
		},
		"stringData of a Secret": {
			objects: "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {p: \"x${SECRET}\"}\n",
			spec:    Spec{Variables: variables},
			want:    "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {p: \"x" + secret + "\"}\n",
		},
		"the kind decides the types, even if it is a variable": {
			objects: "apiVersion: v1\nkind: ${KIND:-ConfigMap}\nmetadata: {name: c}\ndata: {a: \"${VERSION}\"}\n",
			spec:    Spec{Variables: variables},
			want:    config(`"1.25"`),
		},
		"a key does not replace another one": {
			objects: config("x\n  ${SECRET}: one\n  ${SECRET}${NOTHING}: two"), spec: Spec{Variables: variables},
			errs: []string{`the keys "${SECRET}" and "${SECRET}${NOTHING}" are the same`},
		},
		"an empty key is refused": {
			objects: config("x\n  ${NOTHING}: one"), spec: Spec{Variables: variables}, errs: []string{`the key "${NOTHING}" is empty`},
		},
		"an object without a name is refused": {
			objects: strings.Replace(service, "${NAME}", "${NOTHING}", 1), spec: Spec{Variables: variables},
			errs: []string{"Service/${NOTHING}, from a.yaml, document 1, line 1: with the values of NOTHING: metadata.name is missing"},
		},
		"good objects come with the problems of others": {
			objects: config("${NOPE}") + "---\n" + service + "---\n" + strings.Replace(config("${AGAIN}"), "name: c", "name: d", 1),
			spec:    Spec{Variables: variables},
			want:    strings.Replace(service, "${NAME}", "shop", 1),
			errs:    []string{"ConfigMap/c, from a.yaml, document 1, line 1: no value for NOPE", "ConfigMap/d, from a.yaml, document 3, line 11: no value for AGAIN"},
		},
		"names of variables are checked": {
			objects: config("x"), spec: Spec{Variables: map[string]string{"a-b": secret, "1": secret, "ok": "1"}}, want: config("x"),
			errs: []string{`substitute["1"]: the name of a variable can only contain`, `substitute["a-b"]: the name of a variable can only contain`},
		},
	}
	for title, test := range tests {
		t.Run(title, test.check)
	}
}

func TestErrorQuotesNoPartOfAValue(t *testing.T) {
	manifests := manifestsOf(t, config("x"))
	manifests[0].Object.Object["metadata"] = map[string]any{"name": "c", "labels": "${LABELS}"}
	_, err := Apply(t.Context(), manifests, Spec{Variables: map[string]string{"LABELS": "{" + secret + ": [a]}"}}, options)
	checkErrors(t, err, []string{"with the values of LABELS: it is not a Kubernetes object"})
}

// widget is a custom resource with one field.
func widget(value string) string {
	return "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: w}\nspec:\n  a: " + value + "\n"
}

// A script that is escaped comes out as it was, whatever it holds.
func TestEscapedTextsComeOutAsTheyWere(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"$", "$$", "${", "}", "${A}", "${A:-b}", "a", " ", "\n", "\\", "\"", "'", ":", "#", "-", "é", "0", "\t", "%", "{", "!"}
	for range 2000 {
		var text strings.Builder
		for range random.IntN(12) {
			text.WriteString(pieces[random.IntN(len(pieces))])
		}
		checkEscaped(t, text.String())
	}
}

// checkEscaped writes a text with every "$" doubled, and wants it back.
func checkEscaped(t *testing.T, text string) {
	t.Helper()
	manifests := manifestsOf(t, config("x"))
	manifests[0].Object.Object["data"] = map[string]any{"a": strings.ReplaceAll(text, "$", "$$")}
	got, err := Apply(t.Context(), manifests, Spec{Variables: map[string]string{"A": "b"}}, options)
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	if back := got[0].Object.Object["data"].(map[string]any)["a"]; back != text {
		t.Fatalf("%q came out as %q", text, back)
	}
}

// FuzzSubstitute: whatever a text and a value hold, Apply returns; an escaped
// text comes out as it was, the same input gives the same output, and no error
// holds the value.
func FuzzSubstitute(f *testing.F) {
	for _, text := range []string{"${A}", "${A:-${B}}", "$$${A}", "${A/\\//x}", "${A:0:-1}", "${A##*}", "${#A}", "${", "$", "a: ${A} # b", "|\n ${A}", "${A^^}", "${1}", "\x7f", "${A:=\n}", "$\x00"} {
		f.Add(text, "value")
		f.Add(text, "a: b\n#")
	}
	f.Fuzz(func(t *testing.T, text, value string) {
		text, value = strings.ToValidUTF8(text, ""), strings.ToValidUTF8(value, "")
		checkEscaped(t, text)
		in := manifestsOf(t, config("x"))
		in[0].Object.Object["data"] = map[string]any{"a": text, text: "b"}
		const mark = "Zq9!"
		spec := Spec{Variables: map[string]string{"A": value + mark}}
		first, firstErr := Apply(t.Context(), in, spec, options)
		second, secondErr := Apply(t.Context(), in, spec, options)
		if diff := cmp.Diff(printed(t, first), printed(t, second)); diff != "" || fmt.Sprint(firstErr) != fmt.Sprint(secondErr) {
			t.Errorf("twice the same input, and -first +second:\n%s\n%v\n%v", diff, firstErr, secondErr)
		}
		for _, problem := range object.Problems(firstErr) {
			if !strings.HasPrefix(problem.Error(), "ConfigMap/c, from a.yaml, document 1, line 1: ") {
				t.Errorf("an error without an object: %v", problem)
			}
			if strings.Contains(problem.Error(), mark) && !strings.Contains(text, mark) {
				t.Errorf("an error holds the value of a variable: %v", problem)
			}
		}
	})
}
