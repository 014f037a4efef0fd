package acceptance

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// secretChart uses a value in a Secret, a ConfigMap, an argument of a container, a checksum, a
// part of a text and a list whose length depends on it.
const secretChart = minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: Secret
metadata: {name: access}
stringData: {password: {{ .Values.db.password | quote }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  url: {{ printf "postgres://app:%s@db" .Values.db.password | quote }}
  level: {{ .Values.level | quote }}
  first: {{ .Values.db.password | trunc 4 | quote }}
  encoded: {{ .Values.db.password | b64enc | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata:
      labels: {app: app}
      annotations: {checksum/secret: {{ .Values.db.password | sha256sum }}}
    spec:
      containers:
      - name: c
        image: registry.example/app:1
        args: ["--password={{ .Values.db.password }}", "--level={{ .Values.level }}"]
`

// checksum of the first password, which must not be seen either: it could be guessed.
const passwordChecksum = "31f0526bcec37df83369e298de2ec4a9"

// base64Of is how a Secret holds a text.
func base64Of(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func (s *story) traced() {
	s.dir = s.dir.With("TF_LOG=TRACE", "TF_LOG_PATH="+filepath.Join(s.path, "trace.log"))
}

func (s *story) logOf() string {
	s.Helper()
	content, err := os.ReadFile(filepath.Join(s.path, "trace.log"))
	if err != nil {
		s.Fatal(err)
	}
	return string(content)
}

// A sensitive value is seen in no plan, no log and no error, wherever the chart uses it,
// and what else changes can be read.
func TestAccComponentSensitiveValues(t *testing.T) {
	s := newStory(t, "sensitive")
	s.files(secretChart)
	s.traced()
	const sensitive = `sensitive_values = yamlencode({ db = { password = "S3cr3t-Zq9!" } })`
	secrets := []string{"S3cr3t-Zq9!", "S3cr", "other-S3cret-7"}
	s.chart(`values = { level = "info" }`, sensitive)
	s.expectNoLeak("the plan", s.plan("-out=saved.tfplan"), secrets...)
	s.expectNoLeak("the saved plan", s.terraform(0, "show", "-no-color", "saved.tfplan"), secrets...)
	s.expectNoLeak("the apply", s.apply(), secrets...)
	if first := s.field("ConfigMap/NAMESPACE/settings", "data", "first"); first != "S3cr" {
		t.Errorf("the ConfigMap has %v", first)
	}

	s.chart(`values = { level = "debug" }`, sensitive)
	said := s.plan()
	s.golden("sensitive-unrelated-change", said)
	s.expectNoLeak("the plan of another change", said, secrets...)
	s.expectNoLeak("the apply of another change", s.apply(), secrets...)

	// Only the secret changes, by the configuration and by somebody else.
	s.chart(`values = { level = "debug" }`, strings.ReplaceAll(sensitive, "S3cr3t-Zq9!", "other-S3cret-7"))
	said = s.plan()
	s.golden("sensitive-change", said)
	s.expectNoLeak("the plan of the secret", said, secrets...)
	s.apply()
	s.set("ConfigMap/NAMESPACE/settings", "drifted-S3cret", "data", "url")
	said = s.plan()
	s.expectSays(said, `(sensitive, drifted)`)
	s.expectNoLeak("the plan of drift", said, append(secrets, "drifted-S3cret")...)
	s.apply()

	// A template and a server that quote it.
	s.replace("chart/templates/app.yaml", "level: {{ .Values.level | quote }}", `level: {{ fail .Values.db.password }}`)
	s.expectNoLeak("an error of the chart", s.refused(), secrets...)
	s.replace("chart/templates/app.yaml", `level: {{ fail .Values.db.password }}`, "level: {{ .Values.level | quote }}")
	s.replace("chart/templates/app.yaml", "metadata: {name: settings}",
		`metadata: {name: settings, labels: {secret: "{{ .Values.db.password }}/not-a-label"}}`)
	said = s.refused()
	s.expectNoLeak("an error of the server", said, secrets...)
	s.expectSays(said, "ConfigMap/NAMESPACE/settings", "labels")
	s.replace("chart/templates/app.yaml", `metadata: {name: settings, labels: {secret: "{{ .Values.db.password }}/not-a-label"}}`,
		"metadata: {name: settings}")

	for id, object := range s.web().Objects {
		s.expectNoLeak(id+" in state", object, secrets...)
	}
	s.expectNoLeak("the destruction", s.destroy(), secrets...)
	s.expectNoLeak("the log", s.logOf(), secrets...)
	if strings.Contains(s.logOf(), passwordChecksum) {
		t.Error("the log has the checksum")
	}
}

// What reaches the cluster is the value, never its mask, at every log level.
func TestAccComponentTheMaskIsNotApplied(t *testing.T) {
	acceptance(t)
	for _, level := range []string{"", "DEBUG"} {
		t.Run("level "+level, func(t *testing.T) {
			s := newStory(t, "mask")
			s.files(minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {c: {{ .Values.a.b.c | quote }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: s}
data: {c: {{ .Values.a.b.c | quote }}}
`)
			s.dir = s.dir.With("TF_LOG=" + level)
			for _, step := range [][2]string{{"real-1", "will be created"}, {"real-2", "(sensitive, v1) -> (sensitive, v2)"}} {
				value, shown := step[0], step[1]
				s.chart(`sensitive_values = yamlencode({ a = { b = { c = "` + value + `" } } })`)
				s.expectSays(s.plan(), shown)
				s.apply()
				if got := s.field("ConfigMap/NAMESPACE/s", "data", "c"); got != value {
					t.Errorf("the ConfigMap has %v", got)
				}
				if got := s.field("Secret/NAMESPACE/s", "data", "c"); got != base64Of(value) {
					t.Errorf("the Secret has %v", got)
				}
			}
			s.destroy()
		})
	}
}

// Write-only values are kept nowhere; their revision says that they changed.
func TestAccComponentWriteOnlyValues(t *testing.T) {
	s := newStory(t, "write-only")
	s.files(secretChart)
	s.traced()
	const first, second = "wr1te-0nly-first", "wr1te-0nly-second"
	secrets := []string{first, second, first[:5]}
	configure := func(value, revision, level string) {
		s.chart(`values = { level = "`+level+`" }`, `values_wo = { db = { password = var.password } }`, `values_wo_revision = `+revision)
		s.file("variables.tf", "variable \"password\" {\n  type = string\n  ephemeral = true\n}\n")
		s.dir = s.dir.With("TF_VAR_password=" + value)
	}
	configure(first, "1", "info")
	s.expectNoLeak("the plan", s.plan("-out=saved.tfplan"), secrets...)
	s.apply()
	if got := s.field("Secret/NAMESPACE/access", "data", "password"); got != base64Of(first) {
		t.Errorf("the Secret has %v", got)
	}

	// Another value alone is not planned; with another revision it is.
	configure(second, "1", "info")
	s.expectEmptyPlan()
	configure(second, "2", "info")
	said := s.plan()
	s.golden("write-only-change", said)
	s.apply()
	if got := s.field("Secret/NAMESPACE/access", "data", "password"); got != base64Of(second) {
		t.Errorf("the Secret has %v", got)
	}

	// It goes out with the next update.
	configure(first, "2", "info")
	s.expectSilence()
	configure(first, "2", "debug")
	s.unannounced = []string{s.place("Secret/NAMESPACE/access")}
	s.expectSays(s.apply(), unseenChanges, "Secret/NAMESPACE/access   .data.password")
	s.unannounced = nil
	if got := s.field("Secret/NAMESPACE/access", "data", "password"); got != base64Of(first) {
		t.Errorf("the Secret has %v", got)
	}

	// Drift of it is seen, and what was drifted to is not printed.
	s.set("ConfigMap/NAMESPACE/settings", "drifted-S3cret", "data", "url")
	said = s.plan()
	s.expectSays(said, "(sensitive, drifted)")
	s.expectNoLeak("the plan of drift", said, "drifted-S3cret", first)
	s.apply()
	s.expectNoLeak("the destruction", s.destroy(), secrets...)
	s.expectNoLeakInFiles(secrets...)

	s.chart(`values_wo = { a = 1 }`)
	s.expectSays(s.refused(), "values_wo_revision")
}

const unseenChanges = "changes that the plan cannot show"

// The mask of a field that derives from values_wo stays, also if another input changes the field.
func TestAccFieldOfWriteOnlyAndOtherValues(t *testing.T) {
	s := newStory(t, "write-only")
	s.files(minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: Secret
metadata: {name: access}
stringData:
  password: {{ .Values.password }}
  url: postgres://app:{{ .Values.password }}@{{ .Values.host }}:5432
`)
	const id, password = "Secret/NAMESPACE/access", "wr1te-0nly"
	configure := func(host, revision string) {
		s.chart(`values = { host = "`+host+`" }`, `values_wo = { password = "`+password+`" }`, `values_wo_revision = `+revision)
	}
	expectURL := func(end string) {
		t.Helper()
		if got := s.field(id, "data", "url"); got != base64Of("postgres://app:"+password+"@"+end) {
			t.Errorf("the URL %v does not end with %s", got, end)
		}
		s.expectSilence()
	}
	configure("old", "1")
	s.apply()

	// A new argument is an update, which writes the field.
	configure("new", "1")
	s.unannounced = []string{s.place(id)}
	said := s.apply()
	s.unannounced = nil
	s.expectSays(said, unseenChanges, id+"   .data.url")
	s.expectSilent(said, ".data.password", password)
	expectURL("new:5432")

	// A new template alone is none, so the plan warns until the revision rises.
	s.replace("chart/templates/app.yaml", "5432", "6432")
	s.expectSays(s.terraform(nothingToDo, "plan", "-no-color", "-detailed-exitcode"), unseenChanges, "raise values_wo_revision")
	configure("new", "2")
	s.expectSilent(s.apply(), unseenChanges)
	expectURL("new:6432")
}

// Values of the cluster: in order, under those of the configuration; a Secret's are masked.
func TestAccComponentValuesFrom(t *testing.T) {
	s := newStory(t, "values-from")
	s.files(minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: out}
data: {{ toJson .Values }}
`)
	s.makeNamespace()
	s.create(map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": map[string]any{"name": "base"},
		"data": map[string]any{"values": "a: base\nb: base\nc: base\nd: base\n", "more.yaml": "b: more\n"}})
	s.create(map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": "secret"},
		"stringData": map[string]any{"values.yaml": "c: s3cret-value\n"}})
	const blocks = `
  values_from {
    kind = "ConfigMap"
    name = "base"
  }
  values_from {
    kind = "ConfigMap"
    namespace = "NAMESPACE"
    name = "base"
    key = "more.yaml"
  }
  values_from {
    kind = "Secret"
    name = "secret"
  }
  values_from {
    kind = "Secret"
    name = "absent"
    optional = true
  }
`
	s.chart(`values = { d = "inline" }`, blocks)
	said := s.plan("-out=saved.tfplan")
	s.expectNoLeak("the plan", said, "s3cret-value")
	s.apply()
	for key, want := range map[string]string{"a": "base", "b": "more", "c": "s3cret-value", "d": "inline"} {
		if got := s.field("ConfigMap/NAMESPACE/out", "data", key); got != want {
			t.Errorf("%s is %v, want %s", key, got, want)
		}
	}

	// What changes in the cluster is planned, and a plan made before is stale.
	s.set("ConfigMap/NAMESPACE/base", "a: changed\n", "data", "values")
	s.expectSays(s.plan("-out=saved.tfplan"), `"base" -> "changed"`)
	s.set("ConfigMap/NAMESPACE/base", "a: once more\n", "data", "values")
	stale := s.terraform(failure, "apply", "-no-color", "saved.tfplan")
	s.expectSays(stale, "The plan is stale", "ConfigMap/NAMESPACE/base", "Run terraform plan again")
	if got := s.field("ConfigMap/NAMESPACE/out", "data", "a"); got != "base" {
		t.Errorf("a stale plan was applied: %v", got)
	}
	s.apply()

	// What is wrong with it is said at plan, all together.
	s.set("ConfigMap/NAMESPACE/base", "a: [", "data", "values")
	s.set("Secret/NAMESPACE/secret", base64Of("c: [s3cret-value"), "data", "values.yaml")
	said = s.refused()
	s.expectSays(said, "ConfigMap/NAMESPACE/base is not valid YAML", "Secret/NAMESPACE/secret is not valid YAML")
	s.expectNoLeak("the refusal", said, "s3cret-value")
	s.set("ConfigMap/NAMESPACE/base", "a: 1", "data", "other")
	s.edit("ConfigMap/NAMESPACE/base", func(object map[string]any) { delete(object["data"].(map[string]any), "values") })
	s.golden("values-from-without-key", s.refused())
	s.set("ConfigMap/NAMESPACE/base", "a: x", "data", "values")
	s.set("Secret/NAMESPACE/secret", base64Of("c: x"), "data", "values.yaml")
	s.destroy()
}

// A Secret that another component of the run brings leaves the plan open, and the apply waits for
// nothing else.
func TestAccComponentValuesFromTheSameRun(t *testing.T) {
	s := newStory(t, "values-run")
	s.files(minimalChart +
		"\n-- chart/templates/app.yaml --\n{apiVersion: v1, kind: ConfigMap, metadata: {name: out}, data: {a: {{ .Values.a | quote }}}}\n")
	s.file("main.tf", `
resource "component" "first" {
  name      = "first"
  namespace = "NAMESPACE"
  source    = { files = { "s.yaml" = "{apiVersion: v1, kind: ConfigMap, metadata: {name: given}, data: {values: 'a: given'}}" } }
}
resource "component" "web" {
  name       = "web"
  namespace  = "NAMESPACE"
  source     = { helm_chart = { path = "./chart" } }
  depends_on = [component.first]
  values_from {
    kind = "ConfigMap"
    name = "given"
  }
}
`)
	s.golden("values-from-missing", s.plan())
	s.apply()
	if got := s.field("ConfigMap/NAMESPACE/out", "data", "a"); got != "given" {
		t.Errorf("a is %v", got)
	}
	s.destroy("first")
}
