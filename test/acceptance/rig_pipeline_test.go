package acceptance

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// The scripts of the shipped pipeline, below examples.
const (
	planScript  = "pull-request-report/plan.sh"
	sealScript  = "ci/seal.sh"
	applyScript = "ci/apply.sh"
)

// scriptJob returns the folder of the story for one command: a script of the examples, as a job on a new machine.
// The judge does not see the commands of a script.
func (s *story) scriptJob(name string, args ...string) *tfcli.Dir {
	s.Helper()
	*s.last = lastPlan{}
	programs := s.TempDir()
	s.succeeds(os.Symlink(s.built("cmd/component-report"), filepath.Join(programs, "component-report")))
	s.succeeds(os.Symlink(s.world.terraform, filepath.Join(programs, "terraform")))
	path, err := filepath.Abs(filepath.Join(root, "examples", name))
	s.succeeds(err)

	job := s.dir.With("PATH="+programs+":"+os.Getenv("PATH"), "PLAN_KEY=key-of-the-pipeline", "TF_CLI_ARGS_apply=-no-color")
	return job.ObservedBy(nil).PreparedBy(func(cmd *exec.Cmd) {
		cmd.Path = path
		cmd.Args = append([]string{path}, args...)
	})
}

// script runs a script of the examples, which has to end with an exit code.
func (s *story) script(exitCode int, name string, args ...string) string {
	s.Helper()
	result, err := s.scriptJob(name, args...).Run(s.ctx)
	s.succeeds(err)

	said := strippedOfOverrides(result.Stdout + result.Stderr)
	if result.ExitCode != exitCode {
		s.Fatalf("%s %s: exit code %d, want %d\n%s", name, strings.Join(args, " "), result.ExitCode, exitCode, said)
	}
	return said
}

// usePipeline gives the configuration the example policy with its rules about downtime.
func (s *story) usePipeline() {
	s.Helper()
	testneed.Program(s.T, "opa")
	testneed.Program(s.T, "openssl")
	s.succeeds(os.CopyFS(filepath.Join(s.path, "policy"), os.DirFS(root+"/examples/policies/policy")))
	s.file("policy/no-downtime.json", string(contentOf(root, "examples/policies/no-downtime.json")))

	// The stories override their providers, so these stand in for what terraform init leaves.
	s.file(".terraform.lock.hcl", "")
	s.succeeds(os.MkdirAll(filepath.Join(s.path, ".terraform", "providers"), 0o755))
}

// expectNoPlainPlan fails for each file that has the plan's secrets in plain text.
func (s *story) expectNoPlainPlan() {
	s.Helper()
	for _, name := range []string{"plan.tfplan", "plan.json"} {
		if contentOf(s.path, name) != nil {
			s.Errorf("the pipeline has left %s", name)
		}
	}
}

// runPipeline runs the jobs of the pipeline, whose apply has to end with an exit code. It returns the report, and what the
// apply has printed.
func (s *story) runPipeline(exitCode int, planArgs ...string) (report, applied string) {
	s.Helper()
	report = s.report(0, planArgs...)
	s.script(0, sealScript)
	s.expectNoPlainPlan()

	applied = s.script(exitCode, applyScript)
	s.expectNoPlainPlan()
	s.expectOmits(applied, "hunter2")
	return report, applied
}
