package acceptance

import (
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/test/support/judge"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

const conciseOption = "concise_plans = true"

// concisePlans sets or removes that option of the provider. It stays if the story changes the connection.
func (s *story) concisePlans(on bool) {
	s.Helper()
	switch {
	case on && !s.isConcise:
		s.option(conciseOption)
	case !on && s.isConcise:
		s.replace("provider.tf", "  "+conciseOption+"\n", "")
	}
	s.isConcise = on
}

// drawsConcisePlans lets consecutive seeds take turns. It needs no dice, so the other draws of a seed stay the same.
func drawsConcisePlans(seed uint64) bool { return seed%2 == 1 }

var conciseArgument = regexp.MustCompile(`\bconcise_plans\s*=`)

// setsConcisePlans reports whether the root module in a folder has the option.
func setsConcisePlans(dir string) bool {
	files, _ := filepath.Glob(filepath.Join(dir, "*.tf")) // The pattern is valid.
	return slices.ContainsFunc(files, func(file string) bool { return conciseArgument.Match(contentOf("", file)) })
}

// planReader gets the JSON of a concise plan for the judge. Its result is empty if a command fails. The judge reports
// that, unless the apply fails, too.
type planReader struct {
	*testing.T
	dir *tfcli.Dir
	// globalFlags come before the command, such as -chdir.
	globalFlags []string
}

// savedIfConcise returns the JSON of a plan file, or nothing if the printed plan suffices.
func (r planReader) savedIfConcise(printed, file string) string {
	if !judge.IsConcise(printed) {
		return ""
	}
	return r.output("show", "-json", file)
}

// planOf returns the JSON of the plan that an apply or a destroy is about to make. These commands save no plan, so it
// plans before them, as a user might.
func (r planReader) planOf(command []string) string {
	file := filepath.Join(r.TempDir(), "plan")
	args := slices.Concat([]string{"plan", "-input=false", "-out=" + file}, withoutFlag(command[1:], "-auto-approve"))
	if command[0] == "destroy" {
		args = append(args, "-destroy")
	}
	if r.output(args...) == "" {
		return ""
	}
	return r.output("show", "-json", file)
}

func (r planReader) output(args ...string) string {
	result, err := r.dir.Run(r.Context(), slices.Concat(r.globalFlags, args)...)
	if err != nil || result.ExitCode != 0 {
		r.Logf("terraform %s for the judge: exit code %d, %v\n%s", args[0], result.ExitCode, err, result.Stderr)
		return ""
	}
	return result.Stdout
}

// lastApply is what the state says about the last apply of a component.
type lastApply struct {
	Changes map[string]string
	Summary string
}

// storedForm has the two places for a lastApply. One of them is empty.
type storedForm struct {
	Plain        lastApply
	ProviderData *lastApply
}

// expectStored fails unless the state of the resource component.NAME has these values.
func (s *story) expectStored(name string, want storedForm) {
	s.Helper()
	var file struct {
		Resources []struct {
			Name      string
			Instances []struct{ Attributes json.RawMessage }
		}
	}
	s.succeeds(json.Unmarshal(contentOf(s.path, "terraform.tfstate"), &file))

	var got struct {
		lastApply
		ProviderData *lastApply `json:"provider_data"`
	}
	for _, resource := range file.Resources {
		if resource.Name == name {
			s.succeeds(json.Unmarshal(resource.Instances[0].Attributes, &got))
		}
	}
	if diff := cmp.Diff(want, storedForm{Plain: got.lastApply, ProviderData: got.ProviderData}); diff != "" {
		s.Errorf("the state of component.%s (-want +got):\n%s", name, diff)
	}
}

// reportOfBothForms returns the report about the next plan. It fails if concise_plans changes that report.
func (s *story) reportOfBothForms(format string) string {
	s.Helper()
	s.concisePlans(true)
	concise := s.reportOfPlan(format)
	s.expectSays(string(contentOf(s.path, "plan.json")), `"provider_data":{"changes":`)

	s.concisePlans(false)
	if diff := cmp.Diff(strings.Split(s.reportOfPlan(format), "\n"), strings.Split(concise, "\n")); diff != "" {
		s.Errorf("the report (-default +concise):\n%s", diff)
	}
	return concise
}
