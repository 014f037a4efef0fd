package sensitive

import (
	"encoding/base64"
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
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
