package acceptance

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/test/support/judge"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// runInTwoJobs lets the reader make each plan, and the writer apply it. The result has what the writer would have seen alone.
func (s *story) runInTwoJobs(args []string) tfcli.Result {
	s.Helper()
	if args[0] == "plan" {
		return s.planAsBoth(args)
	}
	if !slices.Contains(args, autoApprove) {
		return s.runOnce(args...)
	}
	plan, apply := splitApply(args, "reader.tfplan")
	planned := s.planAsBoth(plan)
	if planned.ExitCode == failure {
		return planned
	}
	// The observers check the reader's plan. The writer's says more, and must come true as well.
	saved := planReader{T: s.T, dir: s.dir}.saved(planned.Stdout, "reader.tfplan")
	watches := s.plans.watch()
	applied := s.runOnce(apply...)
	if applied.ExitCode == 0 {
		output := judge.Output{Plan: planned.Stdout, Apply: applied.Stdout, Saved: saved}
		s.plans.end(output, watches)
		s.plans.judge(output, watches)
	}
	return joined(planned, applied)
}

// planAsBoth fails if the reader's plan says anything that the writer's does not, and returns the latter. Only the reader saves a plan.
func (s *story) planAsBoth(args []string) tfcli.Result {
	s.Helper()
	unsaved := withoutFlag(args, "-out=")
	writer := s.runOnce(unsaved...)
	s.logInAs(s.setting.reader)
	reader := s.runOnce(args...)
	s.logInAs(s.setting.writer)
	if writer.ExitCode == failure {
		return writer
	}
	if reader.ExitCode != writer.ExitCode {
		s.Fatalf("the reader's plan has the exit code %d, want %d\n%s", reader.ExitCode, writer.ExitCode, reader.Stdout+reader.Stderr)
	}
	reader.Stdout = strippedOfOverrides(reader.Stdout)
	if len(judge.Unfounded(reader.Stdout, writer.Stdout)) == 0 {
		return writer
	}
	// A controller may have acted between the two plans.
	writer = s.runOnce(unsaved...)
	if findings := judge.Unfounded(reader.Stdout, writer.Stdout); len(findings) > 0 {
		s.Errorf("the reader's plan is false:\n  %s\nreader:\n%.20000s\nwriter:\n%.20000s", strings.Join(findings, "\n  "),
			reader.Stdout, strippedOfOverrides(writer.Stdout))
	}
	return writer
}

func withoutFlag(args []string, flag string) []string {
	return slices.DeleteFunc(slices.Clone(args), func(arg string) bool { return strings.HasPrefix(arg, flag) })
}
