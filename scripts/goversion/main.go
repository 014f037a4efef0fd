// Command goversion checks that pipelines install the minor version of Go that go.mod names:
//
//	goversion FILE…
//
// A file is a workflow of GitHub Actions, or a pipeline of GitLab. Both forbid Go to download another toolchain,
// so an older Go fails, and a newer one builds a provider that can render differently.
package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/version"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

func main() {
	if err := run("go.mod", os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

var goLine = regexp.MustCompile(`(?m)^go (\S+)`)

// run returns the problems of all files.
func run(goMod string, files []string) error {
	text, err := os.ReadFile(goMod)
	if err != nil {
		return err
	}
	match := goLine.FindSubmatch(text)
	if match == nil {
		return fmt.Errorf("%s names no version of Go", goMod)
	}
	minor := strings.TrimPrefix(version.Lang("go"+string(match[1])), "go")

	var problems []error
	for _, file := range files {
		if err := check(file, minor); err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", file, err))
		}
	}
	return errors.Join(problems...)
}

// check requires exactly the minor version, which stands for its latest patch. An alias such as "stable" would change
// with the next release of Go, and a fixed patch would get no security fixes.
func check(file, minor string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var p pipeline
	if err := yaml.Unmarshal(text, &p); err != nil {
		return err
	}

	installations := p.installations()
	if len(installations) == 0 {
		return fmt.Errorf("no job installs Go. Add actions/setup-go with the version %q", minor)
	}
	for _, found := range installations {
		if found.version != minor {
			return fmt.Errorf("%s installs Go %q, but go.mod names Go %s. Set the version to %[3]q",
				found.place, found.version, minor)
		}
	}
	return nil
}

// pipeline has the fields of both formats that select a version of Go.
type pipeline struct {
	Env  map[string]string `json:"env"`
	Jobs map[string]struct {
		Env   map[string]string `json:"env"`
		Steps []struct {
			Uses string            `json:"uses"`
			With map[string]string `json:"with"`
		} `json:"steps"`
	} `json:"jobs"`

	// Default is GitLab's.
	Default struct {
		Image string `json:"image"`
	} `json:"default"`
}

type installation struct{ place, version string }

var variable = regexp.MustCompile(`^\$\{\{ *env\.(\w+) *\}\}$`)

func (p pipeline) installations() []installation {
	var found []installation
	if tag, isGo := strings.CutPrefix(p.Default.Image, "golang:"); isGo {
		found = append(found, installation{"the default image", tag})
	}

	for _, name := range slices.Sorted(maps.Keys(p.Jobs)) {
		job := p.Jobs[name]
		for _, step := range job.Steps {
			if !strings.HasPrefix(step.Uses, "actions/setup-go@") {
				continue
			}

			selected := step.With["go-version"]
			if match := variable.FindStringSubmatch(selected); match != nil {
				selected = cmp.Or(job.Env[match[1]], p.Env[match[1]])
			}
			found = append(found, installation{"the job " + name, selected})
		}
	}
	return found
}
