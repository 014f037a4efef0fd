package acceptance

import (
	"crypto/md5"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// formsIn names the usual forms of a secret that a text has. A short one counts only as a word of
// its own.
func formsIn(text, secret string) []string {
	quoted, _ := json.Marshal(secret)
	ofMD5, ofSHA1, ofSHA256 := md5.Sum([]byte(secret)), sha1.Sum([]byte(secret)), sha256.Sum256([]byte(secret))
	backwards := []rune(secret)
	slices.Reverse(backwards)
	var found []string
	for form, written := range map[string]string{
		"plain": secret, "JSON": strings.Trim(string(quoted), `"`), "YAML": strings.ReplaceAll(secret, "'", "''"),
		"lower": strings.ToLower(secret), "upper": strings.ToUpper(secret), "backwards": string(backwards),
		"base64": base64.StdEncoding.EncodeToString([]byte(secret)), "base64 of URLs": base64.RawURLEncoding.EncodeToString([]byte(secret)),
		"login": base64.StdEncoding.EncodeToString([]byte("admin:" + secret)), "hexadecimal": hex.EncodeToString([]byte(secret)),
		"query": url.QueryEscape(secret), "path": url.PathEscape(secret),
		"MD5": hex.EncodeToString(ofMD5[:]), "SHA-1": hex.EncodeToString(ofSHA1[:]), "SHA-256": hex.EncodeToString(ofSHA256[:]),
	} {
		has := strings.Contains(text, written)
		if has && len(written) < 8 {
			has = regexp.MustCompile(`(^|[^0-9A-Za-z])` + regexp.QuoteMeta(written) + `($|[^0-9A-Za-z])`).MatchString(text)
		}
		if has {
			found = append(found, form)
		}
	}
	slices.Sort(found)
	return found
}

// Inputs of the component, by the way in which they come.
const (
	givenSecrets = `
kind: postgres
secrets:
  pin: "041793"
  short: q7Zx9
  number: 7391462
  word: Correct-Horse-09
  address: postgres://app:pw-In-Url-77@db/x
  query: https://x.example/y?token=tok-In-Url-78
  encoded: aW5uZXItYmFzZTY0LTc5
  json: '{"user": {"key": "json-Inner-80"}, "port": 1}'
  lines: "line-One-81\nline-Two-82\n"
  special: "sp\"ec'ial\\84<&>%+ü/="
  space: "  trim-Me-85 "
  key: |
    -----BEGIN PRIVATE KEY-----
    MC4CAQAwBQYDK2VwBCIEIF86pemBodyOfTheKey
    -----END PRIVATE KEY-----
  long: "long-93 aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa long-94"
`
	writeOnlySecrets = "secrets: {written: write-Only-86, writtenPin: '052914'}\n"
	storedSecrets    = "secrets: {stored: from-Secret-87, storedPin: '063815'}\n"
)

// hiddenTexts are the secret values and what is inside of them.
var hiddenTexts = []string{
	"041793", "q7Zx9", "7391462", "Correct-Horse-09", "postgres://app:pw-In-Url-77@db/x", "pw-In-Url-77", "tok-In-Url-78",
	"aW5uZXItYmFzZTY0LTc5", "inner-base64-79",
	"json-Inner-80", "line-One-81", "line-Two-82", `sp"ec'ial\84<&>%+ü/=`, "trim-Me-85", "MC4CAQAwBQYDK2VwBCIEIF86pemBodyOfTheKey",
	"long-93", "long-94",
	"write-Only-86", "052914", "from-Secret-87", "063815", "looked-Up-88", "k3Yw8", "074916", "variable-89x", "manifest-90x", "annotated-91x",
	"field-92xyz", "085017", "drifted-95x",
}

// control is a value that is not secret, and the name of the component. It has to be found in every
// channel: otherwise nothing would be found there.
const control = "c0ntrol-value-99"

const talkativeChart = minimalChart + `
-- chart/values.schema.json --
{"properties": {"kind": {"enum": ["postgres", "mysql"]}}}
-- chart/templates/_forms.tpl --
{{- define "forms" }}
{{- $v := toString . }}
  plain: {{ $v | toJson }}
  encoded: {{ $v | b64enc | toJson }}
  login: {{ printf "admin:%s" $v | b64enc | toJson }}
  sum: {{ $v | sha256sum | toJson }}
  other: {{ $v | sha1sum | toJson }}
  upper: {{ $v | upper | toJson }}
  query: {{ $v | urlquery | toJson }}
{{- end }}
{{- define "line" }}
{{- range $name, $v := .Values.secrets }}{{ if has $name (list "pin" "short" "word" "special" "written" "writtenPin" "stored" "storedPin") }} {{ toString $v }} {{ toString $v | b64enc }} {{ printf "admin:%s" $v | b64enc }}{{ end }}{{ end }}
{{- end }}
-- chart/templates/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: control, labels: {control: {{ .Values.control }}}, annotations: {control: {{ .Values.control }}}}
data: {{- include "forms" .Values.control }}
{{- range $name, $v := .Values.secrets }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: derived-{{ lower $name }}}
data: {{- include "forms" $v }}
{{- end }}
{{- range $name, $v := (lookup "v1" "Secret" .Release.Namespace "looked").data }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: looked-{{ $name }}}
data: {{- include "forms" (b64dec $v) }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: more}
data: {variable: "x ${variable}", field: field-92xyz}
---
apiVersion: v1
kind: Secret
metadata: {name: pasted, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"stringData":{"password":"annotated-91x"}}'}}
stringData: {password: manifest-90x, pin: "085017"}
{{- if .Values.crash }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: crash}
spec:
  selector: {matchLabels: {app: crash}}
  template:
    metadata: {labels: {app: crash}, annotations: {cluster.test/fail: crash-loop,
      cluster.test/log: {{ printf "%s\nmanifest-90x 085017 looked-Up-88 %s" (include "line" .) .Values.control | toJson }}}}
    spec: {containers: [{name: c, image: registry.example/c:1}]}
{{- end }}
`

// No secret shows, whatever its shape, whichever way it came, and whatever was made of it.
func TestAccNoSecretShows(t *testing.T) {
	s := newStory(t, "shows")
	s.makeNamespace()
	s.files(talkativeChart)
	for name, data := range map[string]map[string]any{
		"stored": {"values": base64Of(storedSecrets)}, "variables": {"variable": base64Of("variable-89x")},
		"looked": {"password": base64Of("looked-Up-88"), "short": base64Of("k3Yw8"), "pin": base64Of("074916")},
	} {
		s.create(map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name}, "data": data})
	}
	s.file("given.yaml", givenSecrets)
	s.file("written.yaml", writeOnlySecrets)
	configure := func(crash bool) {
		s.file("chart/values.yaml", fmt.Sprintf("{control: %s, crash: %v}", control, crash))
		s.file("main.tf", fmt.Sprintf(`
resource "component" "web" {
  name               = %q
  namespace          = "NAMESPACE"
  source             = { helm_chart = { path = "./chart" } }
  sensitive_values   = file("given.yaml")
  values_wo          = yamldecode(file("written.yaml"))
  values_wo_revision = 1
  sensitive_fields   = { "ConfigMap/*/more" = ["/data/field"] }
  ready_timeout      = "%ds"
  values_from {
    kind = "Secret"
    name = "stored"
  }
  post_build {
    substitute_from {
      kind = "Secret"
      name = "variables"
    }
  }
}
`, control, map[bool]int{false: 60, true: 4}[crash]))
	}
	configure(false)
	s.replace("provider.tf", "kubernetes {", "plan_details = \"manifests\"\n  kubernetes {")
	s.traced()
	quiet := func(where, text string) {
		t.Helper()
		if !strings.Contains(text, control) {
			t.Errorf("%s does not have the control value, so nothing would be found there:\n%.2000s", where, text)
		}
		for _, secret := range hiddenTexts {
			for _, form := range formsIn(text, secret) {
				t.Errorf("%s has %s as %s", where, secret, form)
			}
		}
	}

	said := s.plan("-out=saved.tfplan")
	quiet("the plan", said)
	// The printed plan hides all encodings. The saved one has the objects, in which only the masks hide anything.
	saved := withoutInputs(t, s.terraform(0, "show", "-json", "saved.tfplan"))
	if forms := formsIn(saved, control); len(forms) < 8 {
		t.Errorf("of the control value only the forms %v are found", forms)
	}
	quiet("the saved plan", saved)
	quiet("the apply", s.terraform(0, "apply", "-no-color", "-input=false", "saved.tfplan"))
	s.expectEmptyPlan()
	state, err := os.ReadFile(filepath.Join(s.path, "terraform.tfstate"))
	if err != nil {
		t.Fatal(err)
	}
	quiet("the state", withoutInputs(t, string(state)))
	quiet("the record", s.recordText(control))
	quiet("the metadata of the record", textOf(t, s.get("Secret/NAMESPACE/component." + control).Object["metadata"]))
	var marks []any
	for _, object := range s.owned(control) {
		marks = append(marks, object.GetLabels(), object.GetAnnotations())
	}
	quiet("labels and annotations", textOf(t, marks))

	s.set("ConfigMap/NAMESPACE/derived-word", "drifted-95x", "data", "plain")
	quiet("the plan of drift", s.plan())

	configure(true)
	failure := s.applyFails()
	quiet("a failed wait", failure)
	s.expectSays(failure, "last log lines:")
	s.file("chart/templates/broken.yaml",
		`{{ fail (printf "control %s: %s, %s, %s" .Values.control (include "line" .) (trunc 9 .Values.secrets.word) (sha256sum .Values.secrets.pin)) }}`)
	quiet("an error of a template", s.refused())
	s.file("chart/templates/broken.yaml",
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: broken, `+
			`labels: {a: "{{ .Values.control }}/{{ .Values.secrets.word }}/{{ b64enc .Values.secrets.word }}"}}}`)
	quiet("an error of the API server", s.refused())
	s.removeFile("chart/templates/broken.yaml")

	events, err := s.cluster.Dynamic.Resource(schema.GroupVersionResource{Version: "v1",
		Resource: "events"}).Namespace(s.namespace).List(s.ctx, metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	quiet("the events", textOf(t, events.Items))
	quiet("the destruction", s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve"))
	quiet("the log", s.logOf())
}

// withoutInputs takes out of JSON of Terraform the attribute that it keeps as it was given.
func withoutInputs(t *testing.T, text string) string {
	t.Helper()
	var content any
	if err := json.Unmarshal([]byte(text), &content); err != nil {
		t.Fatal(err)
	}
	var strip func(value any)
	strip = func(value any) {
		switch v := value.(type) {
		case map[string]any:
			if _, given := v["sensitive_values"].(string); given {
				delete(v, "sensitive_values")
			}
			for _, item := range v {
				strip(item)
			}
		case []any:
			for _, item := range v {
				strip(item)
			}
		}
	}
	strip(content)
	return textOf(t, content)
}

func textOf(t *testing.T, value any) string {
	t.Helper()
	var out strings.Builder
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		t.Fatal(err)
	}
	return out.String()
}
