package sensitive

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/redact"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// secretly makes an input whose values are secret ones, merged over others.
func secretly(t testing.TB, contents map[string]string, values, sensitive map[string]any) spec.Input {
	t.Helper()
	in := helmChart(t, contents)
	in.Values, in.Secrets.Sensitive = map[string]any{}, sensitive
	hidden := map[string]any{}
	for key, value := range values {
		in.Values[key], hidden[key] = value, value
	}
	for key, value := range sensitive {
		in.Values[key], hidden[key] = value, Placeholder(value)
	}
	in.Secrets.Alternatives = []spec.Alternative{{Values: hidden}}
	return in
}

// found are the secret pointers by object, of the first alternative.
func found(out *spec.Output) map[string][]string {
	all := map[string][]string{}
	for id, pointers := range out.Secrets[0] {
		if len(pointers) > 0 {
			all[id.String()] = pointers
		}
	}
	return all
}

func TestSecretLeaves(t *testing.T) {
	const password = "S3cr3t-Zq9!"
	tests := map[string]struct {
		template string
		want     map[string][]string
	}{
		"the value itself, a part of it, its length and what is computed of it": {
			`data: {a: {{ .Values.password | quote }}, b: {{ printf "x-%s" .Values.password }}, c: {{ .Values.password | sha256sum }}, ` +
				`d: {{ trunc 3 .Values.password }}, e: {{ len .Values.password | quote }}}`,
			map[string][]string{"Widget.ex.io/x": {"/data/a", "/data/b", "/data/c", "/data/d"}},
		},
		"an item of a list, whatever else is in it": {
			`data: {list: ["--level=1", "--password={{ .Values.password }}"]}`,
			map[string][]string{"Widget.ex.io/x": {"/data/list/1"}},
		},
		"a key, which hides the whole map": {
			`data: {map: {"key-{{ .Values.password }}": v}}`,
			map[string][]string{"Widget.ex.io/x": {"/data/map"}},
		},
		"a list whose length depends on it": {
			`data: {list: {{ splitList "S3c" .Values.password | toJson }}}`,
			map[string][]string{"Widget.ex.io/x": {"/data/list"}},
		},
		"a key with slashes and dots": {
			`data: {"a/b.c~d": {{ .Values.password }}}`,
			map[string][]string{"Widget.ex.io/x": {"/data/a~1b.c~0d"}},
		},
		"values without letters and digits": {
			`data: {a: {{ .Values.signs | quote }}, b: {{ .Values.signs | b64enc }}, c: {{ regexFind "[^a-zA-Z0-9]+" .Values.mixed | quote }}, ` +
				`d: {{ .Values.marks | quote }}, e: {{ trunc 4 .Values.signs | quote }}}`,
			map[string][]string{"Widget.ex.io/x": {"/data/a", "/data/b", "/data/c", "/data/d", "/data/e"}},
		},
		"parts of numbers": {
			`data: {a: {{ div (int .Values.number) 10 }}, b: {{ .Values.number | toString | trunc 7 | quote }}, ` +
				`c: {{ trunc 2 (toString .Values.pin) | quote }}, d: {{ floor .Values.fraction }}, e: {{ .Values.two }}}`,
			map[string][]string{"Widget.ex.io/x": {"/data/a", "/data/b", "/data/c", "/data/d", "/data/e"}},
		},
		"a value that can be no other": {
			`data: {a: {{ .Values.schedule | quote }}, b: {{ .Values.schedule | b64enc }}, c: "0 0 * * *"}`,
			map[string][]string{"Widget.ex.io/x": {"/data/a", "/data/b"}},
		},
		"nothing": {`data: {a: {{ .Values.level }}}`, map[string][]string{}},
		"what is the same by chance is none": {
			`data: {a: "S3cr3t-Zq9!"}`, map[string][]string{},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			in := secretly(t, map[string]string{"templates/x.yaml": "apiVersion: ex.io/v1\nkind: Widget\nmetadata: {name: x}\n" + test.template},
				map[string]any{"level": "info"}, map[string]any{
					"password": password, "signs": "!$%&/()=-+~#", "mixed": "ab!$%&/()=cd", "marks": "???", "schedule": "* * * * *",
					"number": int64(99914711), "pin": int64(471), "fraction": 83.5, "two": 2.0,
				})
			if diff := cmp.Diff(test.want, found(mustRender(t, in))); diff != "" {
				t.Errorf("secret leaves (-want +got):\n%s", diff)
			}
		})
	}
}

// Where placeholders are not taken, or give other objects, values are looked for.
func TestSecretLeavesByValue(t *testing.T) {
	const template = `
apiVersion: v1
kind: ConfigMap
metadata: {name: x}
data: {whole: {{ .Values.password | quote }}, part: "postgres://app:{{ .Values.password }}@db",
  encoded: {{ .Values.password | b64enc }}, short: {{ .Values.pin | quote }}, other: "1"}
`
	want := []string{"/data/encoded", "/data/part", "/data/short", "/data/whole"}
	for name, text := range map[string]string{
		"the chart refuses placeholders":     `{{ if ne .Values.password "S3cr3t-Zq9!" }}{{ fail "wrong" }}{{ end }}` + template,
		"other objects come of placeholders": `{{ if eq .Values.password "S3cr3t-Zq9!" }}` + template + "{{ end }}",
	} {
		t.Run(name, func(t *testing.T) {
			in := secretly(t, map[string]string{"templates/x.yaml": text}, nil, map[string]any{
				"password": "S3cr3t-Zq9!", "pin": "4711",
			})
			if diff := cmp.Diff(map[string][]string{"ConfigMap/x": want}, found(mustRender(t, in))); diff != "" {
				t.Errorf("secret leaves (-want +got):\n%s", diff)
			}
		})
	}
}

func TestSecretLeavesOfDecryptedFiles(t *testing.T) {
	in := files(t, map[string]string{"x.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: from-a-file, b: other, key: v}}"})
	in.Secrets.Decrypted = []string{"from-a-file", "data", "name"}
	if diff := cmp.Diff(map[object.ID][]string{{Kind: "ConfigMap", Name: "x"}: {"/data/a"}}, mustRender(t, in).Decrypted); diff != "" {
		t.Errorf("secret leaves (-want +got):\n%s", diff)
	}
}

// A name is printed wherever the object is.
func TestSecretNamesAreRefused(t *testing.T) {
	for name, test := range map[string]struct {
		metadata string
		refused  bool
	}{
		"the value":                            {`{name: {{ .Values.password }}}`, true},
		"a short value":                        {`{name: "a-{{ .Values.pin }}"}`, true},
		"two short values":                     {`{name: "{{ .Values.pin }}-{{ .Values.short | lower }}-x"}`, true},
		"a namespace":                          {`{name: a, namespace: "n{{ .Values.pin }}"}`, true},
		"a choice of names":                    {`{name: {{ ternary "large" "small" (gt (int .Values.size) 2) }}}`, false},
		"a name that is alike":                 {`{name: a-471}`, false},
		"a number of instances":                {`{name: "a-{{ sub 9 .Values.size }}"}`, false},
		"a checksum in the name":               {`{name: "a-{{ sha256sum .Values.password }}"}`, true},
		"a checksum in the namespace":          {`{name: a, namespace: "{{ sha1sum .Values.password }}"}`, true},
		"a choice beside a name that is alike": {`{name: hidden-name-{{ ternary "large" "small" (gt (int .Values.size) 2) }}}`, false},
	} {
		t.Run(name, func(t *testing.T) {
			in := secretly(t, map[string]string{"templates/x.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: " + test.metadata + "}"},
				nil, map[string]any{"password": "hidden-name", "pin": int64(471), "digit": int64(4), "short": "Qz", "size": int64(3)})
			_, err := new(Renderer).Render(t.Context(), in)
			in.Secrets.OnlyNamesShown = true
			if _, other := new(Renderer).Render(t.Context(), in); fmt.Sprint(other) != fmt.Sprint(err) {
				t.Errorf("if only names are shown, the error is %v instead of %v", other, err)
			}
			if !test.refused {
				if err != nil {
					t.Error(err)
				}
				return
			}
			wantProblems(t, err, "its name or namespace contains a sensitive value")
			for _, secret := range []string{"hidden-name", "471", "qz"} {
				if strings.Contains(err.Error(), secret) {
					t.Errorf("the error prints it: %v", err)
				}
			}
		})
	}
}

func TestPlaceholder(t *testing.T) {
	value := map[string]any{
		"text": "aZ9-z/é\n", "whole": int64(99), "two": int64(2), "negative": int64(-10), "nine": int64(-9), "fraction": 0.5, "flag": true,
		"none": nil, "empty": "",
		"list": []any{"a", int64(1)}, "long": json.Number("-12345678901234567899"),
	}
	want := map[string]any{
		"text": "bY8-y/ë\n", "whole": int64(88), "two": int64(3), "negative": int64(-21), "nine": int64(-8), "fraction": 1.4, "flag": true,
		"none": nil, "empty": "",
		"list": []any{"b", int64(2)}, "long": json.Number("-21234567812123456788"),
	}
	if diff := cmp.Diff(want, Placeholder(value)); diff != "" {
		t.Errorf("placeholder (-want +got):\n%s", diff)
	}
	if value["text"] != "aZ9-z/é\n" {
		t.Error("the value itself was changed")
	}
}

// Nothing of a secret value is at its place in the placeholder, whatever it consists of.
func TestPlaceholdersDifferInEveryCharacter(t *testing.T) {
	printable := make([]rune, 0, 95)
	for r := ' '; r <= '~'; r++ {
		printable = append(printable, r)
	}
	values := []any{
		"!$%&/()=-+~#", "ab!$%&/()=cd", "?", "???", "    ", "-", "::", "éÄß", "пароль", "密码密码", "Āāķ", "🔑🔒", "a\xffb\xfe", string(printable),
		"_-+/~$", "p\tq  r", "\x01\x7f",
		0, 1, int64(7), int64(0), int64(-1), int64(10), int64(99914711), int64(-8), int64(math.MaxInt64), int64(math.MinInt64),
		0.0, 2.0, 0.5, -1.25, 3.14159, 1e21, 1.7e308, 5e-324, json.Number("98765432109876543210"),
	}
	for _, value := range values {
		given, placeholder := []rune(fmt.Sprint(value)), []rune(fmt.Sprint(Placeholder(value)))
		if len(given) != len(placeholder) {
			t.Errorf("%v: %q has another length", value, string(placeholder))
			continue
		}
		for i, r := range given {
			_, isText := value.(string)
			if same := r == placeholder[i]; same == (isText || unicode.IsDigit(r)) {
				t.Errorf("%v: character %d of %q", value, i, string(placeholder))
			}
		}
	}
}

// What templates and schemas recognise in a value, they find in its placeholder.
func TestPlaceholdersKeepTheirForm(t *testing.T) {
	for form, values := range map[string][]string{
		`^[a-z]+://\w+:[^@/]+@[\w.]+:\d+/\w+\?\w+=\w+&\w+=\w+$`:    {"postgres://app:p!$w(rd@db.example.org:5432/app?ssl=on&x=1"},
		`^mongodb|^[a-z]+://a?\w:\d,\w:\d/\?\w+=\w+$`:              {"mongodb://a:1,b:2/?replicaSet=rs"},
		`^redis|^[a-z]+://:\w+@\w+$`:                               {"redis://:secret@host"},
		`^[\w.+-]+@[\w-]+(\.[\w-]+)+$`:                             {"jane.doe+shop@mail.example.org"},
		`^(\*|\d+)(/\d+)?( [-*/,\d]+){4}$`:                         {"*/5 * * * *", "0 3 1,15 * 1-5", "* * * * *"},
		`^[~^<>=]*v?\d+\.\d+\.\d+(-\w+\.\d+)?(\+\w+)?( <\d\.\d)?$`: {"1.27.3", "2.0.1-rc.1+build5", "^1.4.0", ">=1.2.3 <2.0"},
		`^(\d{1,3}\.){3}\d{1,3}(/\d+)?$`:                           {"10.0.0.1", "10.96.0.0/12"},
		`^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$`:                         {"2024-11-23 23:59:59"},
		`^\w{8}(-\w{4}){3}-\w{12}$`:                                {"123e4567-e89b-12d3-a456-426614174000"},
		`^(\.\.?)?/\w+(/[\w.]+)*/?$`:                               {"/etc/ssl/ca.crt", "./a/b", "../a/"},
		`^\w+(, ?\w+)+$`:                                           {"a, b, c", "a,b"},
		`^-\w+ --\w+=\w+$`:                                         {"-Xmx1g --level=info"},
		`^\w+=[\w,:]+(;[\w ]+=[\w,:]+)*;?$`:                        {"Server=tcp:db,1433;User Id=app;Password=x1;"},
		`^\w+ = \w+\n\w+=\w+\n$`:                                   {"user = app\npassword=x\n"},
		`^[A-Za-z0-9+/]+==?$`:                                      {"c2Vj+/V0LXZhbHV/+Q==", "YWJj+/=="},
		`^- \w+\n- \w+\n$`:                                         {"- a\n- b\n"},
		`^\{"tls":true,"token":".+"\}$`:                            {`{"tls":true,"token":"a!b\"c"}`},
		`^db:\n  port: \d+\nuser: \w+\n$`:                          {"db:\n  port: 5432\nuser: app\n"},
	} {
		for _, value := range values {
			if placeholder := Placeholder(value).(string); !regexp.MustCompile(form).MatchString(value) ||
				!regexp.MustCompile(form).MatchString(placeholder) {
				t.Errorf("%q has the placeholder %q, which does not match %s", value, placeholder, form)
			}
		}
	}
}

// A chart that generates nothing takes one pass, and one more for secret values.
func TestPasses(t *testing.T) {
	for name, test := range map[string]struct {
		secret bool
		want   int
	}{"without secret values": {false, 1}, "with secret values": {true, 2}} {
		t.Run(name, func(t *testing.T) {
			in := secretly(t, map[string]string{"templates/x.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}}"}, nil, map[string]any{
				"password": "hidden-name",
			})
			if !test.secret {
				in.Secrets.Alternatives = nil
			}
			passes := 0
			in.Post = func(_ context.Context, manifests []object.Manifest, _ spec.Variant) ([]object.Manifest, error) {
				passes++
				return manifests, nil
			}
			mustRender(t, in)
			if passes != test.want {
				t.Errorf("%d passes, want %d", passes, test.want)
			}
		})
	}
}

func TestOnlyShownFieldsNeedAPassForLookedUpSecrets(t *testing.T) {
	for onlyNames, want := range map[bool]int{false: 2, true: 1} {
		in := helmChart(t, map[string]string{"templates/x.yaml": `{{ $_ := lookup "v1" "Secret" "app" "db" }}` + configMap("x")})
		in.Secrets.OnlyNamesShown = onlyNames
		in.Lookup = func(lookup.Query) (map[string]any, error) {
			return secretNamed("db", map[string]string{"password": "hidden"}), nil
		}
		passes := 0
		in.Post = func(_ context.Context, manifests []object.Manifest, _ spec.Variant) ([]object.Manifest, error) {
			passes++
			return manifests, nil
		}
		mustRender(t, in)
		if passes != want {
			t.Errorf("with OnlyNamesShown = %v: %d passes, want %d", onlyNames, passes, want)
		}
	}
}

func TestWhichFieldsContainASecret(t *testing.T) {
	for name, c := range map[string]struct{ content, want string }{
		"a text":                  {"spec: {a: 'x Zq9-x7Tk2', b: x}", "/spec/a"},
		"a number":                {"spec: {a: 4711}", "/spec/a"},
		"the second item":         {"spec: {l: [x, Zq9-x7Tk2]}", "/spec/l/1"},
		"a key":                   {"spec: {m: {key-Zq9-x7Tk2: x}}", "/spec/m"},
		"a key at the top":        {"{key-Zq9-x7Tk2: x, a: Zq9-x7Tk2}", "/a"},
		"the name of the object":  {"metadata: {name: Zq9-x7Tk2}", ""},
		"a boolean that is alike": {"spec: {a: true}", ""},
	} {
		got := pointersToSecrets(testinput.Object("A/a", c.content).Object, "", redact.New("Zq9-x7Tk2", "4711", "true"))
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestTheNotesOfAChartHideEachSortOfSecret(t *testing.T) {
	in := secretly(t, map[string]string{
		"templates/x.yaml":    configMap("x"),
		"templates/NOTES.txt": "plain\n{{ trunc 6 .Values.password }}\n{{ .Values.token }}\nfrom-a-file",
		"values.schema.json":  `{"properties": {"token": {"pattern": "^Zq9"}}}`,
	}, nil, map[string]any{"password": "S3cr3t-Long", "token": "Zq9-x7Tk2"})
	in.Secrets.Decrypted = []string{"from-a-file"}
	want := "plain" + strings.Repeat("\n"+redact.Redacted, 3)
	if diff := cmp.Diff(want, mustRender(t, in).ChartInfo.Notes); diff != "" {
		t.Error(diff)
	}
}

func TestOnlyTheFirstAlternativeRefusesAName(t *testing.T) {
	in := secretly(t, map[string]string{"templates/x.yaml": configMap("{{ .Values.password }}")}, nil, map[string]any{"password": "hidden-name"})
	// The password is sensitive, but not write-only.
	in.Secrets.Alternatives = append(in.Secrets.Alternatives, spec.Alternative{Values: in.Values})
	_, err := new(Renderer).Render(t.Context(), in)
	wantProblems(t, err, "its name or namespace contains a sensitive value")
}

func TestARenderingForAComparisonIsNotSearched(t *testing.T) {
	in := secretly(t, map[string]string{"templates/x.yaml": configMap("x")}, nil, map[string]any{"password": "hidden-name"})
	in.ForComparison = true
	if got := mustRender(t, in).Secrets; got != nil {
		t.Errorf("got %v", got)
	}
}

func TestAChartWithASensitiveValueStillGetsItsLookups(t *testing.T) {
	template := configMap("x") + `data: {a: {{ .Values.password | sha1sum }}, b: {{ (lookup "v1" "ConfigMap" "app" "db").data.b }} }`
	in := secretly(t, map[string]string{"templates/x.yaml": template}, nil, map[string]any{"password": "hidden-name"})
	in.Lookup = func(lookup.Query) (map[string]any, error) {
		return map[string]any{"data": map[string]any{"b": "plain"}}, nil
	}
	if diff := cmp.Diff(map[string][]string{"ConfigMap/x": {"/data/a"}}, found(mustRender(t, in))); diff != "" {
		t.Error(diff)
	}
}
