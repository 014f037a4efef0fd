package acceptance

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// runEnd is the way in which an apply is cut.
type runEnd string

const (
	killedRun      runEnd = "killed"
	interruptedRun runEnd = "interrupted"
	// forbiddenRun loses the permission to delete.
	forbiddenRun runEnd = "forbidden"
)

// userRun is what a user wants from Terraform. The zero value is a plain apply.
type userRun struct {
	destroys, replaces bool
	target             string
	// end is empty unless the apply is cut, after that many writes.
	end   runEnd
	after int
}

type runResult struct {
	// hasApplied is false if the plan was empty.
	hasApplied bool
	// warnings are those of all plans and applies.
	warnings []diagnostic
}

// run plans, and applies the saved plan. If a message has advice, the user follows it, and begins again. A failure
// without new advice ends the test, unless the history has asked for it.
func (h *mishapHistory) run(r userRun) (result runResult) {
	followed := map[string]bool{}
	for {
		plan, exitCode := h.tryCLI(h.planArguments(r)...)
		if h.followAdvice(plan, followed) {
			continue
		}
		result.warnings = append(result.warnings, warningsIn(plan)...)
		switch exitCode {
		case failure:
			h.Fatalf("the plan fails, and no advice helps:\n%s", plan)
		case nothingToDo:
			return result
		}

		password := h.livePassword()
		said, exitCode, wasCut := h.applyPlan(r)
		result.hasApplied = true
		result.warnings = append(result.warnings, warningsIn(said)...)
		h.checkPassword(r, password, plan)
		if exitCode == 0 && !h.config.suspend {
			h.appliedVersion = h.config.version
			h.volume.destroyHasWarned = false
		}

		switch {
		case wasCut, h.config.broken && strings.Contains(said, "ImagePullBackOff"):
			return result
		case h.followAdvice(said, followed):
		case exitCode != 0:
			h.Fatalf("the apply fails, and no advice helps:\n%s\n%s", plan, said)
		default:
			return result
		}
	}
}

func (h *mishapHistory) planArguments(r userRun) []string {
	args := []string{"plan", "-input=false", "-detailed-exitcode", "-out=saved.tfplan"}
	switch {
	case r.destroys:
		return append(args, "-destroy")
	case r.replaces && h.details.replacesAlone:
		return append(args, "-replace="+h.config.address)
	case r.replaces:
		return append(args, "-replace="+h.config.address, "-replace="+clientAddress)
	case r.target != "":
		return append(args, "-target="+r.target)
	}
	return args
}

// applyPlan applies the saved plan. A run with too few writes is not cut.
func (h *mishapHistory) applyPlan(r userRun) (said string, exitCode int, wasCut bool) {
	ctx, interrupt := context.WithCancel(h.ctx)
	defer interrupt()
	var output transcript
	h.proxy.armWith(r.after, func() error {
		switch r.end {
		case killedRun:
			return killProcesses(h.path)
		case forbiddenRun:
			h.proxy.forbidsDeletions.Store(true)
			return nil
		}
		// The answer to the write waits, so that the run gets no further.
		interrupt()
		return wait.PollUntilContextTimeout(h.ctx, 10*time.Millisecond, patience, true, func(context.Context) (bool, error) {
			return strings.Contains(output.String(), "Stopping operation"), nil
		})
	})

	args := []string{"apply", "-no-color", "-input=false", "saved.tfplan"}
	result, err := h.dir.Telling(&output).RunInterrupted(ctx, args...)
	h.succeeds(err)
	wasCut = h.proxy.disarm() && result.ExitCode != 0
	h.proxy.forbidsDeletions.Store(false)

	if wasCut {
		h.Logf("%s after write %d", r.end, r.after)
	}
	said = h.read(args, result)
	if !wasCut || r.end != killedRun {
		h.expectNoCrash(said)
	}
	h.expireLeases()
	return said, result.ExitCode, wasCut
}

// expireLeases lets the Leases that a run could not release look as they would an hour later.
func (h *mishapHistory) expireLeases() {
	for _, lease := range []string{
		"Lease.coordination.k8s.io/NAMESPACE/component.web", "Lease.coordination.k8s.io/NAMESPACE-client/component.client",
	} {
		if h.exists(lease) {
			h.set(lease, time.Now().Add(-time.Hour).UTC().Format(metav1.RFC3339Micro), "spec", "renewTime")
		}
	}
}

// tryCLI runs a command with the current configuration.
func (h *mishapHistory) tryCLI(args ...string) (said string, exitCode int) {
	h.writeConfig()
	result := h.runOnce(slices.Insert(slices.Clone(args), 1, "-no-color")...)
	said = h.read(args, result)
	h.expectNoCrash(said)
	return said, result.ExitCode
}

// plannedAction matches the line of a plan that says what happens to a resource.
var plannedAction = regexp.MustCompile(`(?m)^  # component\..*$`)

// read logs what a user reads first of a command's output, and returns all of it.
func (h *mishapHistory) read(args []string, result tfcli.Result) string {
	said := strippedOfOverrides(result.Stdout + result.Stderr)
	lines := plannedAction.FindAllString(said, -1)
	for _, d := range diagnosticsIn(said) {
		lines = append(lines, "  "+d.text)
	}
	h.Logf("terraform %s: exit code %d\n%s", strings.Join(args, " "), result.ExitCode, strings.Join(lines, "\n"))

	const mostCommands = 50
	h.commands++
	if h.commands > mostCommands {
		h.Fatal("the advice leads in a circle")
	}
	h.expectNoPassword(said)
	return said
}

// diagnostic is an error or a warning on one line, from its title to its end.
type diagnostic struct{ text string }

var (
	diagnosticStart = regexp.MustCompile(`(?m)^(Error|Warning): `)
	diagnosticEnd   = regexp.MustCompile(`(?m)^(Error: |Warning: |─|Apply complete!)`)
)

func diagnosticsIn(said string) (all []diagnostic) {
	for _, start := range diagnosticStart.FindAllStringIndex(said, -1) {
		body := diagnosticEnd.Split(said[start[1]:], 2)[0]
		all = append(all, diagnostic{said[start[0]:start[1]] + strings.Join(strings.Fields(body), " ")})
	}
	return all
}

func warningsIn(said string) []diagnostic {
	return slices.DeleteFunc(diagnosticsIn(said), diagnostic.isError)
}

func (d diagnostic) isError() bool { return strings.HasPrefix(d.text, "Error: ") }

func (d diagnostic) says(phrase string) bool { return strings.Contains(d.text, phrase) }
