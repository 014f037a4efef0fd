package generated_test

import (
	"encoding/json"
	"strings"
	"testing"
	"text/template"
	"time"

	"github.com/Masterminds/sprig/v3"
	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// evaluate returns what a template gives with the functions of charts.
func evaluate(t *testing.T, text string, data any) string {
	t.Helper()
	var out strings.Builder
	if err := template.Must(template.New("").Funcs(sprig.TxtFuncMap()).Parse(text)).Execute(&out, data); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// certificates are a CA, a certificate that it signed, and one that belongs to neither.
func certificates(t *testing.T, days string) component.Generated {
	t.Helper()
	parts := strings.Split(evaluate(t, `{{$ca := genCA "ca" `+days+`}}{{toJson $ca}}|{{genSignedCert "web" nil nil `+days+` $ca | toJson}}|{{genSelfSignedCert "other" nil nil 3650 | toJson}}`, nil), "|")
	return component.Generated{
		"ca":    {Function: "genCA", Value: json.RawMessage(parts[0])},
		"web":   {Function: "genSignedCert", SignedBy: "ca", Value: json.RawMessage(parts[1])},
		"other": {Function: "genSelfSignedCert", Value: json.RawMessage(parts[2])},
	}
}

func TestExpiring(t *testing.T) {
	day := 24 * time.Hour
	for name, test := range map[string]struct {
		days  string
		after time.Duration
		want  []string
	}{
		"a new certificate":                  {"365", 0, nil},
		"more than 30 days before the end":   {"365", 334 * day, nil},
		"less than 30 days before the end":   {"365", 336 * day, []string{"ca", "web"}},
		"in the second third of a short one": {"9", 5 * day, nil},
		"in the last third of a short one":   {"9", 7 * day, []string{"ca", "web"}},
		"after the end":                      {"9", 70 * day, []string{"ca", "web"}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(test.want, generated.Expiring(certificates(t, test.days), time.Now().Add(test.after))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// A CA that is renewed takes along what it signed, but not the other way round, unless its key is
// lost.
func TestWithSigned(t *testing.T) {
	values := certificates(t, "365")
	if diff := cmp.Diff([]string{"ca", "web"}, generated.WithSigned(values, []string{"ca"})); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff([]string{"web"}, generated.WithSigned(values, []string{"web"})); diff != "" {
		t.Error(diff)
	}
	var pair map[string]string
	if err := json.Unmarshal(values["ca"].Value, &pair); err != nil {
		t.Fatal(err)
	}
	pair["Key"] = ""
	text, _ := json.Marshal(pair)
	values["ca"] = component.GeneratedValue{Function: "genCA", Value: text}
	if diff := cmp.Diff([]string{"ca", "web"}, generated.WithSigned(values, []string{"web"})); diff != "" {
		t.Error(diff)
	}
}

// A password is no CA without a key, although its hash derives from it.
func TestUnsigning(t *testing.T) {
	values := certificates(t, "365")
	values["password"] = text("heron")
	values["hash"] = component.GeneratedValue{Function: "bcrypt", SignedBy: "password", Value: json.RawMessage(`"$2a$10$x"`)}
	if got := generated.SignedWithoutKey(values); len(got) > 0 {
		t.Errorf("with the key of the CA, it would generate %v again", got)
	}

	var pair map[string]string
	if err := json.Unmarshal(values["ca"].Value, &pair); err != nil {
		t.Fatal(err)
	}
	pair["Key"] = ""
	keyless, _ := json.Marshal(pair)
	values["ca"] = component.GeneratedValue{Function: "genCA", Value: keyless}
	if diff := cmp.Diff([]string{"ca", "web"}, generated.SignedWithoutKey(values)); diff != "" {
		t.Error(diff)
	}
}

func text(value string) component.GeneratedValue {
	encoded, _ := json.Marshal(value)
	return component.GeneratedValue{Function: "randAlphaNum", Value: encoded}
}

func objectOf(t *testing.T, manifest string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(manifest), &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

func TestFromLive(t *testing.T) {
	fresh := component.Generated{"password": text("fresh-password"), "user": text("fresh-user"), "port": {Value: json.RawMessage("7")}}
	for name, test := range map[string]struct {
		rendered, live string
		fields         []string
		want           map[string]string
	}{
		"the data of a Secret": {
			"{apiVersion: v1, kind: Secret, data: {p: {{b64enc `fresh-password`}}}}", "{apiVersion: v1, kind: Secret, data: {p: {{b64enc `old`}}}}",
			[]string{"/data/p"}, map[string]string{"password": `"old"`},
		},
		"several values in one text": {
			"{kind: ConfigMap, data: {url: 'db://fresh-user:fresh-password@host'}}", "{kind: ConfigMap, data: {url: 'db://root:x:y@host'}}",
			[]string{"/data"}, map[string]string{"user": `"root"`, "password": `"x:y"`},
		},
		"in base64": {
			"{kind: ConfigMap, data: {p: {{b64enc `fresh-password`}}}}", "{kind: ConfigMap, data: {p: {{b64enc `old`}}}}",
			[]string{"/data/p"}, map[string]string{"password": `"old"`},
		},
		"a number": {
			"{kind: ConfigMap, spec: {port: 7}}", "{kind: ConfigMap, spec: {port: 8}}", []string{"/spec/port"}, map[string]string{"port": "8"},
		},
		"another text around it": {
			"{kind: ConfigMap, data: {p: 'a: fresh-password'}}", "{kind: ConfigMap, data: {p: 'b: old'}}", []string{"/data/p"}, map[string]string{},
		},
		"a field that depends on no new value": {
			"{kind: ConfigMap, data: {p: fresh-password}}", "{kind: ConfigMap, data: {p: old}}", []string{"/data/q"}, map[string]string{},
		},
		"a field that does not exist": {
			"{kind: ConfigMap, data: {p: fresh-password}}", "{kind: ConfigMap, data: {}}", []string{"/data/p"}, map[string]string{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			taken := generated.FromLive(fresh, []generated.Pair{{
				Rendered: objectOf(t, evaluate(t, test.rendered, nil)), Live: objectOf(t, evaluate(t, test.live, nil)), Fields: test.fields,
			}})
			got := map[string]string{}
			for id, value := range taken {
				got[id] = string(value.Value)
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// A certificate is read from the Secret with the certificate and its key.
func TestFromLiveCertificate(t *testing.T) {
	const manifest = "{apiVersion: v1, kind: Secret, data: {tls.crt: {{b64enc .Cert}}, tls.key: {{b64enc .Key}}}}"
	values, before := certificates(t, "365"), certificates(t, "365")["web"]
	render1 := func(value component.GeneratedValue) *unstructured.Unstructured {
		var pair map[string]string
		if err := json.Unmarshal(value.Value, &pair); err != nil {
			t.Fatal(err)
		}
		return objectOf(t, evaluate(t, manifest, pair))
	}
	taken := generated.FromLive(values, []generated.Pair{{Rendered: render1(values["web"]), Live: render1(before), Fields: []string{"/data"}}})
	if len(taken) != 1 || !generated.Certificate(taken["web"]).Equal(generated.Certificate(before)) {
		t.Errorf("not the certificate of the Secret: %v", taken)
	}
}

func TestATakeoverFindsAPasswordByTheNameOfItsVariable(t *testing.T) {
	podWith := func(env ...any) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Pod", "env": env}}
	}
	variable := func(name, value string) any { return map[string]any{"name": name, "value": value} }
	fresh := component.Generated{"password": {Function: "randAlphaNum", Value: json.RawMessage(`"Fresh7Qx9Zk2"`)}}
	user := variable("USER", "administrator")
	for name, pair := range map[string]generated.Pair{
		"a variable comes before it": {
			Rendered: podWith(variable("LEVEL", "info"), variable("PASSWORD", "Fresh7Qx9Zk2"), user),
			Live:     podWith(variable("PASSWORD", "Live4Vb8Rt1W"), user),
			Fields:   []string{"/env/1/value"},
		},
		"the name itself is generated": {
			Rendered: podWith(variable("Fresh7Qx9Zk2", "on")),
			Live:     podWith(variable("Live4Vb8Rt1W", "on")),
			Fields:   []string{"/env/0/name"},
		},
	} {
		if got := string(generated.FromLive(fresh, []generated.Pair{pair})["password"].Value); got != `"Live4Vb8Rt1W"` {
			t.Errorf("%s: got %s", name, got)
		}
	}
}
