package acceptance

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A reviewer sees each ordinary change, in the plan and in the report: its object, its field, and both values or the
// argument that it comes from. That holds for each form of "values", also beside a password, which neither prints.
//
// A seed has a component for each form, so that all share the starts of Terraform.
func TestAccDrawnChangesAreShownToAReviewer(t *testing.T) {
	for _, seed := range testneed.Seeds(20, 1) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := newStory(t, "reviewer")
			random := rand.New(rand.NewPCG(seed, 0))
			var cases []reviewCase
			for i, form := range formsOfValues {
				cases = append(cases, drawReviewCase(random, fmt.Sprint("orders", i), form))
			}

			s.configureReview(cases, 0)
			s.terraform(0, approved...)
			s.configureReview(cases, 1)
			report := s.reportOfPlan("markdown")
			plans := s.printedTexts()

			for _, c := range cases {
				heading := "### Update `component." + c.name + "`"
				_, section, _ := strings.Cut(report, heading)
				section, _, _ = strings.Cut(section, "\n### ")
				s.expectShown(c, "plan", plans[c.name], true)
				s.expectShown(c, "report", section, c.form.isMarkedWhole)
				s.expectOmits(plans[c.name], reviewPassword)
			}
			s.expectOmits(report, reviewPassword)
			if n := strings.Count(report, "move the secret to sensitive_values"); n != 1 {
				t.Errorf("the report explains the marked documents %d times:\n%s", n, report)
			}
			s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
		})
	}
}

const reviewPassword = "Zk81hQw7LmPx2"

// formOfValues is a way to pass values. In its arguments, VALUES is an object with the ordinary ones.
type formOfValues struct {
	arguments     string
	isMarkedWhole bool
}

var formsOfValues = []formOfValues{
	{arguments: `values = VALUES`},
	{arguments: `values = [yamlencode(VALUES)]` + "\n" + `sensitive_values = yamlencode({ dsn = var.password })`},
	{arguments: `values = [VALUES, { dsn = var.password }]`},
	{arguments: `values = [templatefile("values.tftpl", { all = VALUES, dsn = "" }), yamlencode({ dsn = var.password })]`},
	{arguments: `values = [templatefile("values.tftpl", { all = VALUES, dsn = var.password })]`, isMarkedWhole: true},
	{arguments: `values = [yamlencode(merge(VALUES, { dsn = var.password }))]`, isMarkedWhole: true},
}

// reviewedValue is a value of the chart, and the field that gets it.
type reviewedValue struct {
	key, kind, field string
	// choices are in Terraform's syntax. A reviewer must see them without their quotes.
	choices []string
	// isFreeText means that a text may name the argument instead of its values.
	isFreeText bool
}

var reviewedValues = []reviewedValue{
	{"tag", "Deployment.apps", "containers[main].image", []string{`"1.6.3"`, `"1.7.0"`, `"v2.0.1-rc.2"`}, false},
	{"sidecar", "Deployment.apps", "containers[proxy].image", []string{`"a.example/envoy:1.30"`, `"b.example/proxy:7.1"`}, false},
	{"replicas", "Deployment.apps", ".spec.replicas", []string{"0", "17", "23"}, false},
	{"memory", "Deployment.apps", "limits.memory", []string{`"256Mi"`, `"512Mi"`, `"2Gi"`}, false},
	{"account", "Deployment.apps", "serviceAccountName", []string{`"reader"`, `"writer"`, `"billing-jobs"`}, false},
	{"version", "Service", "labels.app.kubernetes.io/version", []string{`"14.2.1"`, `"15.0.3"`}, false},
	{"level", "Deployment.apps", "containers[main].args", []string{`"verbose"`, `"quiet"`, `"chatty"`}, true},
	{"database", "ConfigMap", ".data.DATABASE", []string{`"prod.db.example:5432"`, `"staging.db.example:5432"`}, true},
	{"workers", "ConfigMap", ".data.app.conf", []string{`"eleven"`, `"twelve"`}, true},
}

const reviewedTemplates = `
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}}
data:
  DATABASE: "{{ .Values.database }}"
  LOGIN: "app:{{ .Values.dsn }}"
  app.conf: |
    listen 8080
    workers {{ .Values.workers }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}, labels: {app.kubernetes.io/version: "{{ .Values.version }}"}}
spec: {clusterIP: None}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: {{ .Values.replicas }}
  paused: true
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec:
      serviceAccountName: {{ .Values.account }}
      containers:
      - name: main
        image: "registry.example/{{ .Values.name }}:{{ .Values.tag }}"
        args: [serve, "--level={{ .Values.level }}"]
        resources: {limits: {memory: {{ .Values.memory }}}}
      - {name: proxy, image: "{{ .Values.sidecar }}"}
`

// reviewCase is a component with the old and the new text of each value.
type reviewCase struct {
	name  string
	form  formOfValues
	texts map[string][2]string
}

// drawReviewCase changes most values. The database always changes, so that a marked document hides something.
func drawReviewCase(random *rand.Rand, name string, form formOfValues) reviewCase {
	c := reviewCase{name: name, form: form, texts: map[string][2]string{}}
	for _, value := range reviewedValues {
		order := random.Perm(len(value.choices))
		if value.key != "database" && random.IntN(4) == 0 {
			order[1] = order[0]
		}
		c.texts[value.key] = [2]string{value.choices[order[0]], value.choices[order[1]]}
	}
	return c
}

// configureReview writes the configuration with the old values, whose side is 0, or with the new ones.
func (s *story) configureReview(cases []reviewCase, side int) {
	s.Helper()
	s.files(minimalChart)
	s.file("chart/templates/all.yaml", reviewedTemplates)
	s.file("values.tftpl", "%{ for key, value in all }${key}: ${jsonencode(value)}\n%{ endfor }dsn: \"${dsn}\"\n")

	text := fmt.Sprintf("variable \"password\" {\ndefault = %q\nsensitive = true\n}\n", reviewPassword)
	for _, c := range cases {
		// The values repeat the name of the application, as that of a database often does.
		entries := []string{fmt.Sprintf("name = %q", c.name)}
		for _, value := range reviewedValues {
			entries = append(entries, value.key+" = "+c.texts[value.key][side])
		}
		arguments := strings.ReplaceAll(c.form.arguments, "VALUES", "{ "+strings.Join(entries, ", ")+" }")
		text += fmt.Sprintf("resource \"component\" %q {\nname = %[1]q\nnamespace = \"NAMESPACE\"\nwait = \"Applied\"\n"+
			"source = { helm_chart = { path = \"./chart\" } }\n%s\n}\n", c.name, arguments)
	}
	s.file("main.tf", text)
}

// printedTexts returns "details" and "what_changes" of each component in plan.json, by its name.
func (s *story) printedTexts() map[string]string {
	s.Helper()
	var plan struct {
		Resources []struct {
			Name   string
			Change struct{ After map[string]any }
		} `json:"resource_changes"`
	}
	content, err := os.ReadFile(filepath.Join(s.path, "plan.json"))
	s.succeeds(err)
	s.succeeds(json.Unmarshal(content, &plan))

	texts := map[string]string{}
	for _, resource := range plan.Resources {
		texts[resource.Name] = fmt.Sprint(resource.Change.After["details"], "\n", resource.Change.After["what_changes"])
	}
	return texts
}

// expectShown checks a text about a component. With mayNameArgument, free text needs no values.
func (s *story) expectShown(c reviewCase, place, text string, mayNameArgument bool) {
	s.Helper()
	for _, value := range reviewedValues {
		was := strings.Trim(c.texts[value.key][0], `"`)
		is := strings.Trim(c.texts[value.key][1], `"`)
		if was == is {
			continue
		}

		// The version labels of all objects share a line.
		subject := regexp.QuoteMeta(s.place(value.kind+"/NAMESPACE/"+c.name)) + `(?s:.*?)` + regexp.QuoteMeta(value.field)
		if value.key == "version" {
			subject = `Version labels of 1 object: app.kubernetes.io/version`
		}

		// The values are on the line of the field, or on the next ones.
		const near = `(?:.*\n){0,6}?.*`
		patterns := []string{subject + near + `\b` + regexp.QuoteMeta(was) + `\b` + near + `\b` + regexp.QuoteMeta(is) + `\b`}
		if value.isFreeText && mayNameArgument {
			patterns = append(patterns, subject+near+`values\.`+value.key+`\b`)
		}
		if !slices.ContainsFunc(patterns, func(pattern string) bool { return regexp.MustCompile(pattern).MatchString(text) }) {
			s.Errorf("with %s, the %s does not show %s: %s -> %s:\n%s", c.form.arguments, place, value.field, was, is, text)
		}
	}
}
