package acceptance

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/test/support/judge"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// Terraform prints no entries, so the judge needs the saved plan of each apply that succeeds.

const autoApprove = "-auto-approve"

// splitApply returns the commands that save the plan of an apply or a destroy with -auto-approve, and that apply it.
func splitApply(args []string, file string) (plan, apply []string) {
	var globalFlags []string
	if strings.HasPrefix(args[0], "-chdir=") {
		globalFlags, args = args[:1], args[1:]
	}

	plan = slices.Concat(globalFlags, []string{"plan", "-out=" + file}, withoutFlag(args[1:], autoApprove))
	if args[0] == "destroy" {
		plan = append(plan, "-destroy")
	}

	apply = slices.Concat(globalFlags, []string{"apply"})
	for _, arg := range args[1:] {
		name, _, _ := strings.Cut(arg, "=")
		if slices.Contains([]string{"-no-color", "-input", "-json", "-parallelism"}, name) {
			apply = append(apply, arg)
		}
	}
	return plan, append(apply, file)
}

// runSaved runs a command with -auto-approve as a plan and its apply, which share their home as in one command.
func (s *story) runSaved(args ...string) tfcli.Result {
	s.Helper()
	home := s.TempDir()
	job := s.dir.InOneJob(home)
	plan, apply := splitApply(args, filepath.Join(home, "approved.tfplan"))

	planned := s.runIn(job, plan...)
	if planned.ExitCode != 0 {
		return planned
	}
	return joined(planned, s.runIn(job, apply...))
}

// joined returns the result of an apply, with the output of its plan in front.
func joined(planned, applied tfcli.Result) tfcli.Result {
	applied.Stdout = planned.Stdout + applied.Stdout
	applied.Stderr = planned.Stderr + applied.Stderr
	return applied
}

// applyUnsaved is for a story about what a single command prints. It costs one more plan, for the judge.
func (s *story) applyUnsaved(command string, args ...string) string {
	s.Helper()
	*s.last = lastPlan{}
	args = append([]string{command, "-no-color", "-input=false", autoApprove}, args...)
	return s.outputOf(args, s.runOnce(args...), 0)
}

// planReader gets the JSON of a plan for the judge. Its result is empty if a command fails. The judge reports that,
// unless the apply fails, too.
type planReader struct {
	*testing.T
	dir *tfcli.Dir
	// globalFlags come before the command, such as -chdir.
	globalFlags []string
}

// saved returns the JSON of a plan file, or nothing if its printed plan has no component.
func (r planReader) saved(printed, file string) string {
	if !judge.NeedsSaved(printed) {
		return ""
	}
	return r.output("show", "-json", file)
}

// planOf returns the JSON of the plan that an unsaved apply or destroy is about to make.
func (r planReader) planOf(command []string) string {
	file := filepath.Join(r.TempDir(), "plan")
	plan, _ := splitApply(append(withoutFlag(command, "-json"), "-no-color"), file)
	return r.saved(r.output(plan...), file)
}

func (r planReader) output(args ...string) string {
	// Some stories read the log of their own commands.
	quiet := r.dir.With("TF_LOG=", "TF_LOG_PROVIDER=", "TF_LOG_PATH=")
	result, err := quiet.Run(r.Context(), slices.Concat(r.globalFlags, args)...)
	if err != nil || result.ExitCode != 0 {
		r.Logf("terraform %s for the judge: exit code %d, %v\n%s", args[0], result.ExitCode, err, result.Stderr)
		return ""
	}
	return result.Stdout
}

// savedEntries returns the entries of component.web that saved.tfplan changes, as sorted lines of the form
// "KEY: created (1) -> updated (2): .data.a". For a plan with -refresh-only, they are what the refresh has changed.
func (s *story) savedEntries() string {
	s.Helper()
	type values struct{ Changes map[string]string }
	type resource struct {
		Address string
		Change  struct {
			Before, After values
			// AfterUnknown has true for an unknown attribute, and a map for one with unknown elements.
			AfterUnknown struct{ Changes json.RawMessage } `json:"after_unknown"`
		}
	}
	var plan struct {
		Changes []resource `json:"resource_changes"`
		Drift   []resource `json:"resource_drift"`
	}
	s.succeeds(json.Unmarshal([]byte(s.terraform(0, "show", "-json", "saved.tfplan")), &plan))

	resources := slices.Concat(plan.Changes, plan.Drift)
	i := slices.IndexFunc(resources, func(r resource) bool { return r.Address == "component.web" })
	if i < 0 {
		s.Fatal("the saved plan lacks component.web")
	}
	change := resources[i].Change
	before, after := change.Before.Changes, map[string]string{}
	maps.Copy(after, change.After.Changes)

	var unknown map[string]bool
	if marks := change.AfterUnknown.Changes; marks != nil && json.Unmarshal(marks, &unknown) != nil {
		s.Fatal("the saved plan does not know the objects of component.web")
	}
	for key, isUnknown := range unknown {
		if isUnknown {
			after[key] = "(known after apply)"
		}
	}

	both := maps.Clone(after)
	maps.Copy(both, before)
	var lines []string
	for _, key := range slices.Sorted(maps.Keys(both)) {
		if before[key] != after[key] {
			lines = append(lines, fmt.Sprintf("%s: %s -> %s", key, entryOrNone(before[key]), entryOrNone(after[key])))
		}
	}
	return strings.Join(lines, "\n")
}

func entryOrNone(entry string) string {
	if entry == "" {
		return "(none)"
	}
	return entry
}

// expectChanges fails unless savedEntries has exactly these lines.
func (s *story) expectChanges(want ...string) {
	s.Helper()
	if diff := cmp.Diff(s.place(strings.Join(want, "\n")), s.savedEntries()); diff != "" {
		s.Errorf("the entries of the saved plan (-want +got):\n%s", diff)
	}
}
