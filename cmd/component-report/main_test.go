package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

const data = "../../internal/report/testdata/"

func TestRun(t *testing.T) {
	plan, err := os.ReadFile(data + "plan.json")
	if err != nil {
		t.Fatal(err)
	}
	cases := map[string]struct {
		args []string
		want string
	}{
		"a plan":              {[]string{"-title", "Shop", data + "plan.json"}, "## Shop\n"},
		"standard input":      {[]string{"-log", data + "plan.log", "-"}, "| `Deployment.apps/"},
		"only a log":          {[]string{"-log", data + "plan.log"}, "The plan failed."},
		"a log as the plan":   {[]string{data + "plan.log"}, "error: this is the log of terraform plan -json. Pass it with -log"},
		"a page":              {[]string{"-format", "html", data + "plan.json"}, "<!doctype html>"},
		"nothing":             {nil, "error: neither PLAN nor -log is set"},
		"an option too late":  {[]string{data + "plan.json", "-format", "html"}, "error: expected one PLAN, got 3"},
		"an unknown format":   {[]string{"-format", "pdf", data + "plan.json"}, `error: unknown format "pdf": use markdown, html or text`},
		"a terminal":          {[]string{"-format", "text", data + "plan.json"}, "LOOK AT\ncomponent.web "},
		"a file that is none": {[]string{"missing.json"}, "error: open missing.json"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			var out, messages strings.Builder
			if err := run(c.args, strings.NewReader(string(plan)), &out, &messages); err != nil {
				out.WriteString("error: " + err.Error())
			}
			if !strings.Contains(out.String(), c.want) {
				t.Errorf("got %.300s, want %q", out.String(), c.want)
			}
		})
	}
}

// reportOf returns the report about a plan on standard input, and a log.
func reportOf(t *testing.T, format, plan, log string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "plan.log")
	if err := os.WriteFile(file, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := run([]string{"-format", format, "-log", file, "-"}, strings.NewReader(plan), &out, &out); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

const (
	failedLog = `{"type":"diagnostic","diagnostic":{"severity":"error","summary":"Unsupported argument",` +
		`"range":{"filename":"größe.tf","start":{"line":7}},"snippet":{"code":"hunter2"}}}` + "\r\n"
	failedPlan = `{"format_version":"1.2","errored":true,"resource_changes":[` +
		`{"address":"component.checkout","mode":"managed","type":"component","change":{"actions":["create"]}}]}` + "\r\n"
)

func TestAFailedPlanIsExplained(t *testing.T) {
	for name, plan := range map[string]string{
		"no plan was saved": "", "an older plan is left": strings.Replace(failedPlan, "true", "false", 1), "the failed plan was saved": failedPlan,
	} {
		for _, format := range []string{"text", "markdown", "html"} {
			got := reportOf(t, format, plan, failedLog)
			explains := strings.Contains(got, "Unsupported argument") && strings.Contains(got, "File: größe.tf, line 7")
			if !explains || strings.Contains(got, "hunter2") || strings.Contains(got, "checkout") != (plan == failedPlan) {
				t.Errorf("%s:\n%s", name, got)
			}
		}
	}
}

func TestFilesWithAByteOrderMark(t *testing.T) {
	want := reportOf(t, "text", failedPlan, failedLog)
	for _, form := range []encoding.Encoding{
		unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		encoded := func(text string) string {
			text, err := form.NewEncoder().String(text)
			if err != nil {
				t.Fatal(err)
			}
			return text
		}
		if got := reportOf(t, "text", encoded(failedPlan), encoded(failedLog)); got != want {
			t.Errorf("%v:\n%s", form, got)
		}
	}
}
