package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestWhichPipelinesPass(t *testing.T) {
	const setup = `{uses: actions/setup-go@v7, with: {cache: false, go-version: "${{ env.GO }}"}}`
	workflow := func(version string) string {
		return "env: {GO: " + version + "}\njobs:\n  a: {steps: [" + setup + "]}\n"
	}

	for name, test := range map[string]struct{ pipeline, want string }{
		"the minor version":      {workflow(`"1.30"`), ""},
		"a version in the step":  {`jobs: {a: {steps: [{uses: actions/setup-go@v7, with: {go-version: "1.30"}}]}}`, ""},
		"a job that needs no Go": {workflow(`"1.30"`) + "  b: {steps: [{run: gh release create}]}", ""},
		"an image of GitLab":     {"default: {image: 'golang:1.30'}", ""},

		"an older version":         {workflow(`"1.29"`), `the job a installs Go "1.29", but go.mod names Go 1.30. Set the version to "1.30"`},
		"a newer version":          {workflow(`"1.31"`), `installs Go "1.31"`},
		"a patch that is too old":  {workflow("1.30.1"), `installs Go "1.30.1"`},
		"an alias":                 {workflow("oldstable"), `installs Go "oldstable"`},
		"a number without quotes":  {workflow("1.30"), `installs Go "1.3"`},
		"a job with its own value": {workflow(`"1.30"`) + "  b: {env: {GO: stable}, steps: [" + setup + "]}", `the job b installs Go "stable"`},
		"a variable that is unset": {"jobs: {a: {steps: [" + setup + "]}}", `installs Go ""`},
		"the Go of the runner":     {"jobs: {a: {steps: [{run: make test}]}}", "no job installs Go"},
		"an older image":           {"default: {image: 'golang:1.29'}", `the default image installs Go "1.29"`},
	} {
		t.Run(name, func(t *testing.T) {
			goMod := write(t, "go.mod", "module example.org/it\n\ngo 1.30.2\n\ntoolchain go1.30.5\n")
			err := run(goMod, []string{write(t, "ci.yml", test.pipeline)})
			if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
				t.Errorf("got the error %v, want %q", err, test.want)
			}
		})
	}
}

func write(t *testing.T, name, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}
