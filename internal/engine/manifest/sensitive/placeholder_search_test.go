package sensitive

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// derived is an object with what a chart makes of a password, next to another value.
const derived = `
apiVersion: v1
kind: ConfigMap
metadata: {name: x}
data: {auth: {{ printf "u:%s" .Values.db.password | b64enc }}, sum: {{ sha256sum .Values.db.password }},
  part: {{ trunc 3 .Values.db.password }}, type: {{ .Values.db.type }}, other: "1"}
`

// A value that the source restricts keeps the others masked, however they are transformed.
func TestRestrictedValuesWeakenNoOtherMask(t *testing.T) {
	many := map[string]any{}
	for i := range 40 {
		many[fmt.Sprintf("v%02d", i)] = fmt.Sprintf("value %d", i)
	}
	for name, test := range map[string]struct {
		contents   map[string]string
		renderings int
	}{
		"nothing is restricted": {map[string]string{"templates/x.yaml": derived}, 2},
		"an enum of the schema": {map[string]string{
			"templates/x.yaml":   derived,
			"values.schema.json": `{"properties":{"db":{"properties":{"type":{"enum":["postgres","mysql"]}}}}}`,
		}, 4},
		"a template that fails": {map[string]string{
			"templates/x.yaml": `{{ if not (has .Values.db.type (list "postgres" "mysql")) }}{{ fail "unsupported" }}{{ end }}` + derived,
		}, 9},
		"a switch between objects": {map[string]string{"templates/x.yaml": `{{ if eq .Values.db.type "postgres" }}` + derived + `{{ end }}`}, 9},
		"two of them": {map[string]string{
			"templates/x.yaml":   `{{ if eq .Values.many.v33 "value 33" }}` + derived + `{{ end }}`,
			"values.schema.json": `{"properties":{"db":{"properties":{"type":{"enum":["postgres","mysql"]}}}}}`,
		}, 18},
	} {
		t.Run(name, func(t *testing.T) {
			in := secretly(t, test.contents, nil, map[string]any{"db": map[string]any{"password": "Tz4kQ9wLm2", "type": "postgres"}, "many": many})
			counting := &countingFS{FS: in.Files.FS}
			in.Files.FS = counting
			out := mustRender(t, in)
			want := []string{"/data/auth", "/data/part", "/data/sum", "/data/type"}
			if diff := cmp.Diff(map[string][]string{"ConfigMap/x": want}, found(out)); diff != "" {
				t.Errorf("secret leaves (-want +got):\n%s", diff)
			}
			if restricted := strings.Contains(strings.Join(out.Notes, "\n"),
				"only accepts certain values for the sensitive"); restricted != (test.renderings > 2) {
				t.Errorf("notes: %q", out.Notes)
			}
			if counting.reads > test.renderings {
				t.Errorf("%d renderings, want at most %d", counting.reads, test.renderings)
			}
		})
	}
}

// A plain word may be a choice, such as the type of a database. Under the key "password", it is none.
func TestARestrictedPasswordIsMaskedInsideAText(t *testing.T) {
	in := secretly(t, map[string]string{
		"templates/x.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: x},
  data: {url: "db://app:{{ .Values.password }}@db", type: {{ .Values.type }}, image: "postgres:16"}}`,
		"values.schema.json": `{"properties":{"database":{"pattern":"^correct"},"password":{"pattern":"^correct"},"type":{"enum":["postgres"]}}}`,
	}, nil, map[string]any{"database": "correcthorsebattery", "password": "correcthorsebattery", "type": "postgres"})

	want := map[string][]string{"ConfigMap/x": {"/data/type", "/data/url"}}
	if diff := cmp.Diff(want, found(mustRender(t, in))); diff != "" {
		t.Errorf("secret leaves (-want +got):\n%s", diff)
	}
}

// countingFS counts how often the templates are read: once a rendering.
type countingFS struct {
	fs.FS
	reads int
}

func (f *countingFS) Open(name string) (fs.File, error) {
	if name == "templates/x.yaml" {
		f.reads++
	}
	return f.FS.Open(name)
}

// secretNamed is a Secret as a lookup finds it.
func secretNamed(name string, data map[string]string) map[string]any {
	encoded := map[string]any{}
	for key, text := range data {
		encoded[key] = base64.StdEncoding.EncodeToString([]byte(text))
	}
	return map[string]any{
		"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name, "namespace": "app", "annotations": map[string]any{
			object.LastAppliedAnnotation: fmt.Sprint(data),
		}}, "data": encoded,
	}
}

// What templates read from Secrets of the cluster is masked like a sensitive value.
func TestLookedUpSecretsAreSecretInput(t *testing.T) {
	secret := secretNamed("db", map[string]string{
		"password": "hunter2hunter2", "user": "postgres", "config": `{"token":"Abc-123-xyz","tls":true}`,
	})
	cluster := func(q lookup.Query) (map[string]any, error) {
		switch {
		case schema.FromAPIVersionAndKind(q.APIVersion, q.Kind).Group != "" || q.Name != "" && q.Name != "db":
			return nil, nil
		case q.Kind == "ConfigMap":
			return map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "db"},
				"data": map[string]any{"level": "info"}}, nil
		case q.Kind == "Secret" && q.Name == "":
			return map[string]any{"apiVersion": "v1", "kind": "SecretList", "items": []any{secret}}, nil
		}
		return secret, nil
	}
	const object = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata:\n  image: postgres:16\n"
	for name, test := range map[string]struct {
		template string
		want     []string
	}{
		"a value":    {`  a: "postgres://u:{{ (lookup "v1" "Secret" "app" "db").data.password | b64dec }}@db"`, []string{"/data/a"}},
		"as it is":   {`  a: "{{ (lookup "v1" "Secret" "app" "db").data.password }}"`, []string{"/data/a"}},
		"a checksum": {`  a: "{{ (lookup "v1" "Secret" "app" "db").data | toJson | sha256sum }}"`, []string{"/data/a"}},
		"of a list": {`  a: "{{ range (lookup "v1" "Secret" "app" "").items }}{{ .data.user | b64dec | upper }}{{ end }}"`,
			[]string{"/data/a"}},
		"by another version":        {`  a: "{{ (lookup "/v1" "Secret" "app" "db").data.password | b64dec }}"`, []string{"/data/a"}},
		"without a version":         {`  a: "{{ (lookup "" "Secret" "app" "db").data.password | b64dec }}"`, []string{"/data/a"}},
		"inside of a document":      {`  a: "{{ ((lookup "v1" "Secret" "app" "db").data.config | b64dec | fromJson).token }}"`, []string{"/data/a"}},
		"the annotation of kubectl": {`  a: {{ (lookup "v1" "Secret" "app" "db").metadata.annotations | toJson | quote }}`, []string{"/data/a"}},
		"one that decides": {`  a: "{{ $s := (lookup "v1" "Secret" "app" "db").data }}{{ if ne (b64dec $s.user) "postgres" }}` +
			`{{ fail "no" }}{{ end }}{{ sha1sum $s.password }}"`, []string{"/data/a"}},
		"of a ConfigMap":       {`  a: "{{ (lookup "v1" "ConfigMap" "app" "db").data.level }}"`, nil},
		"whether there is one": {`  a: "{{ if lookup "v1" "Secret" "app" "db" }}yes{{ end }}"`, nil},
	} {
		t.Run(name, func(t *testing.T) {
			charts := helmChart(t, map[string]string{"templates/x.yaml": object + test.template})
			plain := files(t, map[string]string{"x.yaml": object + test.template})
			plain.Values = map[string]any{"templates": "yes"}
			for source, in := range map[string]spec.Input{"a chart": charts, "templates": plain} {
				in.Lookup, in.Release.Namespace = cluster, "app"
				out := mustRender(t, in)
				if diff := cmp.Diff(test.want, out.LookedUp[idOf("ConfigMap", "x")]); diff != "" {
					t.Errorf("%s: secret leaves (-want +got):\n%s", source, diff)
				}
			}
		})
	}
}

func idOf(kind, name string) object.ID { return object.ID{Kind: kind, Name: name} }

// A chart that keeps a password by looking it up shows the same before and after its first apply.
func TestSecretsOfTheSourceItself(t *testing.T) {
	const chart = `
{{- $known := lookup "v1" "Secret" .Release.Namespace "own" }}
{{- $password := "first-password" }}{{ if $known }}{{ $password = $known.data.password | b64dec }}{{ end }}
{apiVersion: v1, kind: Secret, metadata: {name: own}, stringData: {password: {{ $password }}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {sum: {{ sha256sum $password }}, other: v}}
`
	in := helmChart(t, map[string]string{"templates/x.yaml": chart})
	in.Release.Namespace = "app"
	before := mustRender(t, in)
	in.Lookup = func(lookup.Query) (map[string]any, error) {
		return secretNamed("own", map[string]string{"password": "first-password"}), nil
	}
	after := mustRender(t, in)
	for when, out := range map[string]*spec.Output{"before": before, "after": after} {
		if diff := cmp.Diff([]string{"/data/sum"}, out.LookedUp[idOf("ConfigMap", "x")]); diff != "" {
			t.Errorf("%s the apply (-want +got):\n%s", when, diff)
		}
		if len(out.Notes) > 0 {
			t.Errorf("%s the apply: %q", when, out.Notes)
		}
	}
}

// Messages of templates show nothing of a sensitive value, and everything else.
func TestMessagesHideSecretsAndTheirParts(t *testing.T) {
	for name, test := range map[string]struct{ template, want string }{
		"the value": {`{{ fail (printf "password %s is too weak" .Values.password) }}`, "password (sensitive) is too weak"},
		"a part": {`{{ fail (printf "password begins with %s, which is weak" (trunc 4 .Values.password)) }}`,
			"password begins with (sensitive), which is weak"},
		"a checksum":           {`{{ fail (printf "bad sum %s here" (sha256sum .Values.password)) }}`, "bad sum (sensitive) here"},
		"single characters":    {`{{ fail (.Values.password | splitList "" | join " ") }}`, "(sensitive)"},
		"characters of a part": {`{{ fail (.Values.password | trunc 9 | splitList "" | join ", ") }}`, "(sensitive)"},
		"single characters of a value that decides": {
			`{{ if hasPrefix "S3" .Values.password }}{{ fail (.Values.password | splitList "" | join "-") }}{{ end }}`, "(sensitive)",
		},
		"nothing but a part": {`{{ fail (trunc 4 .Values.password) }}`, "(sensitive)"},
		"another failure":    {`{{ fail "no storage class for level info" }}`, "no storage class for level info"},
		"a date":             {`{{ mustToDate "2006-01-02" .Values.password }}`, "cannot parse"},
		"control characters": {`{{ fail "first\x1b[2K\rsecond\u202e" }}`, "first\nsecond"},
	} {
		t.Run(name, func(t *testing.T) {
			in := secretly(t, map[string]string{"templates/x.yaml": test.template}, map[string]any{"level": "info"}, map[string]any{
				"password": "S3cr3t-Zq9-Long",
			})
			_, err := new(Renderer).Render(t.Context(), in)
			if err == nil {
				t.Fatal("there is no error")
			}
			for _, secret := range []string{"S3cr", "Zq9", "\x1b", "\u202e", "Long", "S 3 c", "S, 3", "S-3", "3 t", "3, t"} {
				if strings.Contains(err.Error(), secret) {
					t.Errorf("the message shows %q: %v", secret, err)
				}
			}
			if !strings.Contains(err.Error(), test.want) {
				t.Errorf("the message is %q, want %q in it", err, test.want)
			}
		})
	}
}

func TestSecretsOfAClusterWhoseKubeconfigIsLookedUp(t *testing.T) {
	const kubeconfig = "apiVersion: v1\nkind: Config\ncurrent-context: edge\n"
	in := files(t, map[string]string{".component-config.yaml": "", "x.yaml": configMap("x") + `
{{- $edge := (lookup "v1" "Secret" "app" "edge").data.config | b64dec }}
data:
  level: "{{ (lookupWithKubeConfig "v1" "ConfigMap" "app" "db" $edge).data.level }}"
  sum: "{{ (lookupWithKubeConfig "v1" "Secret" "app" "db" $edge).data.password | sha1sum }}"`})
	in.Lookup = func(q lookup.Query) (map[string]any, error) {
		switch {
		case q.Cluster != lookup.Other:
			return secretNamed("edge", map[string]string{"config": kubeconfig}), nil
		case q.Kubeconfig != kubeconfig:
			t.Errorf("a cluster is asked with the kubeconfig %q", q.Kubeconfig)
			return nil, nil
		case q.Kind == "ConfigMap":
			return map[string]any{"data": map[string]any{"level": "info"}}, nil
		}
		return secretNamed("db", map[string]string{"password": "hunter2hunter2"}), nil
	}

	if diff := cmp.Diff([]string{"/data/sum"}, mustRender(t, in).LookedUp[idOf("ConfigMap", "x")]); diff != "" {
		t.Errorf("secret leaves (-want +got):\n%s", diff)
	}
}

func TestWhichNamesOnlyDifferByASecret(t *testing.T) {
	swaps := []swap{{"", ""}, {"-47", "-36"}, {"ab", "bc"}}
	for name, c := range map[string]struct {
		real, other string
		want        bool
	}{
		"one secret":               {"x-47", "x-36", true},
		"two secrets":              {"ab-47x", "bc-36x", true},
		"only the secret is there": {"x-47", "x-99", false},
		"only its placeholder is":  {"x-99", "x-36", false},
		"another letter differs":   {"x-47", "z-36", false},
		"the real name goes on":    {"x-47x", "x-36", false},
		"the other name goes on":   {"x-47", "x-36x", false},
	} {
		if got := differsOnlyBySwaps(idOf("A", c.real), idOf("A", c.other), swaps); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichValuesOfATrialAreReal(t *testing.T) {
	given := jsonvalue.Object(`{"a": "a", "l": ["a", "a"], "m": {"a": "a", "plain": "x"}}`)
	hidden := jsonvalue.Object(`{"a": "b", "l": ["b", "b"], "m": {"a": "b", "plain": "x"}}`)
	all := []string{"/a", "/l/0", "/l/1", "/m/a"}
	if diff := cmp.Diff(all, changedLeaves(given, hidden, "")); diff != "" {
		t.Error(diff)
	}
	for _, pointer := range all {
		if got := changedLeaves(hidden, withReal(given, hidden, "", map[string]bool{pointer: true}), ""); !slices.Equal(got, []string{pointer}) {
			t.Errorf("instead of %s, %q are real", pointer, got)
		}
	}
}

// The step after the rendering, such as post_build, has secret inputs of its own, and refuses their placeholders.
func TestAnObjectThatNoTrialRendersIsSearchedForAllSecrets(t *testing.T) {
	var template strings.Builder
	for i := range 12 {
		fmt.Fprintf(&template, "\n---\n%sdata: {url: 'db://{{ .Values.password }}@db', b: x}", configMap(fmt.Sprint("x", i)))
	}
	in := secretly(t, map[string]string{"templates/x.yaml": template.String()}, nil, map[string]any{"password": "Tz4kQ9wLm2"})
	in.Post = func(_ context.Context, manifests []object.Manifest, variant spec.Variant) ([]object.Manifest, error) {
		if variant == spec.WithoutSecrets {
			return nil, errors.New("a placeholder is not valid")
		}
		return manifests, nil
	}

	out := mustRender(t, in)
	if got := found(out); len(got) != 12 || !slices.Equal(got["ConfigMap/x11"], []string{"/data/url"}) {
		t.Errorf("got %v", got)
	}
	if len(out.Notes) != 11 || out.Notes[10] != "The same applies to 2 more objects." {
		t.Errorf("got the notes %q", out.Notes)
	}
}

func TestWhichLookedUpFieldsNeedMoreThanOneComparison(t *testing.T) {
	const secret = `{{ $found := (lookup "v1" "Secret" "app" "db").data }}` + "\n"
	for name, template := range map[string]string{
		"no character can be replaced": `data: {a: "{{ b64dec $found.schedule }}", b: x}`,
		"the chart insists on it":      `data: {a: "db://{{ b64dec $found.password }}@db", b: x}{{ if ne (b64dec $found.password) "Tz4kQ9wLm2" }}{{ fail "no" }}{{ end }}`,
	} {
		in := helmChart(t, map[string]string{"templates/x.yaml": secret + configMap("x") + template})
		in.Lookup = func(lookup.Query) (map[string]any, error) {
			return secretNamed("db", map[string]string{"schedule": "* * * * *", "password": "Tz4kQ9wLm2"}), nil
		}
		if diff := cmp.Diff([]string{"/data/a"}, mustRender(t, in).LookedUp[idOf("ConfigMap", "x")]); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// outputOf returns a rendering with ConfigMaps of some names.
func outputOf(names string) *spec.Output {
	out := &spec.Output{}
	for name := range strings.FieldsSeq(names) {
		out.Manifests = append(out.Manifests, object.Manifest{Object: testinput.Object("ConfigMap/" + name)})
	}
	return out
}

func TestWhichTrialIsTheClosest(t *testing.T) {
	// The closest trial so far has the objects a and b, and two real values.
	for name, c := range map[string]struct {
		objects, realValues string
		want                bool
	}{
		"it has more objects":             {"a b c", "/1 /2 /3", true},
		"it has fewer real values":        {"a b", "/1", true},
		"it has as many of them":          {"a b", "/1 /3", true},
		"it has more real values":         {"a b", "/1 /2 /3", false},
		"it has fewer objects and values": {"a", "/1", false},
	} {
		keepReal := strings.Fields(c.realValues)
		rendered := outputOf(c.objects)
		s := &placeholderSearch{out: outputOf("a b c"), closest: outputOf("a b"), keptReal: []string{"/4", "/5"}}
		s.keepIfCloser(rendered, keepReal)
		if got := s.closest == rendered; got != c.want || slices.Equal(s.keptReal, keepReal) != c.want {
			t.Errorf("%s: got %t, and %q are real", name, got, s.keptReal)
		}
	}
}

func TestAnObjectWithARandomNameIsNotMissing(t *testing.T) {
	s := &placeholderSearch{out: outputOf("same random switched")}
	s.out.Nondeterministic = map[object.ID]component.Instability{idOf("ConfigMap", "random"): component.NondeterministicIdentity}
	if got := s.missingIn(outputOf("same")); len(got) != 1 || got[0].ID().Name != "switched" {
		t.Errorf("got %v", got)
	}
}

func TestWhichMissingObjectsHaveASecretInTheirName(t *testing.T) {
	const secret, placeholder = "hidden-name", "ijeefo-obnf"
	for name, c := range map[string]struct{ objects, withPlaceholders, want string }{
		"the name has it":                        {"a-" + secret, "b-" + placeholder, "a-" + secret},
		"another object is only switched off":    {"a-" + secret + " switched", "b-" + placeholder, "a-" + secret},
		"both renderings have such an object":    {"a-" + secret + " b-" + placeholder, "b-" + placeholder, ""},
		"no name of that kind has a placeholder": {"a-" + secret, "other", ""},
	} {
		values := map[string]any{"a": secret}
		s := &placeholderSearch{
			in:               spec.Input{Values: values, Secrets: spec.Secrets{Sensitive: values}},
			out:              outputOf(c.objects),
			withPlaceholders: map[string]any{"a": placeholder},
			secretInName:     map[object.ID]bool{},
		}
		rendered := outputOf(c.withPlaceholders)
		s.noteSecretNames(rendered, s.missingIn(rendered))
		got := ""
		for id := range s.secretInName {
			got += id.Name
		}
		if got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// With the Secret, the chart renders another object. So the first one is never compared.
func TestAnObjectThatOnlyTheFirstRenderingHasIsSearchedForLookedUpSecrets(t *testing.T) {
	in := helmChart(t, map[string]string{"templates/x.yaml": `
{{- $password := (lookup "v1" "Secret" "app" "db").data.password | b64dec }}
{apiVersion: v1, kind: Secret, metadata: {name: own}, stringData: {a: b}}
{{- if not (lookup "v1" "Secret" .Release.Namespace "own") }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {url: "db://app:{{ $password }}@db", b: x}}
{{- end }}`})
	in.Lookup = func(q lookup.Query) (map[string]any, error) {
		if q.Name != "db" {
			return nil, nil
		}
		return secretNamed("db", map[string]string{"password": "Tz4kQ9wLm2"}), nil
	}
	counted := &countingFS{FS: in.Files.FS}
	in.Files.FS = counted
	if diff := cmp.Diff([]string{"/data/url"}, mustRender(t, in).LookedUp[idOf("ConfigMap", "x")]); diff != "" || counted.reads != 2 {
		t.Errorf("after %d renderings:\n%s", counted.reads, diff)
	}
}

func TestTheSearchForValuesThatMustBeRealHasALimit(t *testing.T) {
	values := map[string]any{}
	template := configMap("x") + "data: {a: {{ .Values.v00 }}, b: x}\n"
	for i := range 60 {
		values[fmt.Sprintf("v%02d", i)] = fmt.Sprint("option-", i)
		if i%6 == 0 {
			template += fmt.Sprintf(`{{ if ne .Values.v%02d "option-%d" }}{{ fail "no" }}{{ end }}`, i, i)
		}
	}
	in := secretly(t, map[string]string{"templates/x.yaml": template}, nil, values)
	counted := &countingFS{FS: in.Files.FS}
	in.Files.FS = counted
	got := found(mustRender(t, in))
	if diff := cmp.Diff(map[string][]string{"ConfigMap/x": {"/data/a"}}, got); diff != "" || counted.reads > maxTrials+2 {
		t.Errorf("after %d renderings:\n%s", counted.reads, diff)
	}
}

// A secret variable of post_build is an alternative without values.
func TestPlainManifestsAreNoTemplatesInATrial(t *testing.T) {
	in := files(t, map[string]string{"x.yaml": configMap("x") + `data: {a: "{{ no template }}", b: secret}`})
	in.Secrets.Alternatives = []spec.Alternative{{}}
	in.Post = func(_ context.Context, manifests []object.Manifest, variant spec.Variant) ([]object.Manifest, error) {
		for _, manifest := range manifests {
			jsonvalue.SetValueAt(manifest.Object.Object, "/data/b", fmt.Sprint(variant))
		}
		return manifests, nil
	}
	if diff := cmp.Diff(map[string][]string{"ConfigMap/x": {"/data/b"}}, found(mustRender(t, in))); diff != "" {
		t.Error(diff)
	}
}
