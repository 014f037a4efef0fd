package acceptance

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/kubewave/terraform-provider-component/test/support/judge"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// planPromise lets the judge check each successful apply and destroy of a story. Its laws also hold for a
// failed one, if the plan was saved.
type planPromise struct {
	// data knows the clusters of the story, and what its saved plans have printed.
	data *dataPromise
	// shared is the kubeconfig of the cluster that other stories use, too. suffix tells the story's objects from theirs.
	shared, suffix string
}

// observer checks the commands that run in a folder.
func (p *planPromise) observer(path string) tfcli.Observer {
	return func(unobserved *tfcli.Dir, args []string) func(tfcli.Result) {
		dir, reader := path, planReader{T: p.data.T, dir: unobserved}
		if below, ok := strings.CutPrefix(args[0], "-chdir="); ok {
			reader.globalFlags = args[:1]
			dir, args = filepath.Join(path, below), args[1:]
		}
		if args[0] != "apply" && args[0] != "destroy" {
			return func(tfcli.Result) {}
		}

		output := judge.Output{WithoutFields: bytes.Contains(contentOf(dir, "provider.tf"), []byte(`plan_details = "overview"`))}
		name := args[len(args)-1]
		file := contentOf(dir, name)
		if file == nil && !unobserved.ExpectsFailure() {
			output.Saved = reader.planOf(args)
		}

		watches := p.watch()
		return func(result tfcli.Result) {
			output.Plan = result.Stdout
			if file != nil {
				known, _ := p.data.saved.Load(sha256.Sum256(file))
				plan, _ := known.(savedPlan)
				output.Plan, output.Apply = plan.printed, result.Stdout
				output.Saved = reader.saved(plan.printed, name)
			}
			if result.ExitCode != 0 && output.Saved == "" {
				return
			}

			p.end(output, watches)
			p.expectLawful(dir, output, watches)
			if result.ExitCode == 0 {
				allVerdicts.add(p.judge(output, watches))
			}
		}
	}
}

// watch returns a watch for each kubeconfig.
func (p *planPromise) watch() map[string]*judge.Watch {
	watches := map[string]*judge.Watch{}
	for _, kubeconfig := range p.data.clusters() {
		suffix := ""
		if kubeconfig == p.shared {
			suffix = p.suffix
		}
		watch, err := judge.Begin(p.data.T, kubeconfig, suffix)
		if err != nil {
			p.data.Errorf("watch the cluster of %s: %v", kubeconfig, err)
			continue
		}
		watches[kubeconfig] = watch
	}
	return watches
}

// end stops the watches, before anything judges what they have seen.
func (p *planPromise) end(output judge.Output, watches map[string]*judge.Watch) {
	for _, watch := range watches {
		watch.End(p.data.T, output)
	}
}

// expectLawful checks the laws of the judge. The [dataPromise] must have seen the end of the apply.
func (p *planPromise) expectLawful(dir string, output judge.Output, watches map[string]*judge.Watch) {
	if output.Saved == "" {
		return // The plan changes no component, or else the judge reports that it lacks the saved plan.
	}
	consent, err := judge.ConsentOf(output.Saved)
	if err != nil {
		p.data.Error(err)
		return
	}
	consent = consent.WithWriteOnlyFields(output.Plan)

	for kubeconfig, watch := range watches {
		if broken := judge.BrokenLaws(consent, watch, p.data.lostAt(site{dir, kubeconfig})); len(broken) > 0 {
			p.data.Errorf("the apply has broken a law:\n  %s\n%.30000s", strings.Join(broken, "\n  "),
				strippedOfOverrides(output.Plan+output.Apply))
		}
	}
}

func (p *planPromise) judge(output judge.Output, watches map[string]*judge.Watch) judge.Verdict {
	var clusters []judge.Cluster
	for _, kubeconfig := range slices.Sorted(maps.Keys(watches)) {
		clusters = append(clusters, watches[kubeconfig])
	}
	if len(clusters) == 0 {
		return judge.Verdict{} // The test has failed already.
	}
	verdict := judge.Judge(output, clusters...)
	if len(verdict.Findings) > 0 {
		p.data.Errorf("the apply has not done what its plan has said:\n  %s\n%.30000s", strings.Join(verdict.Findings, "\n  "),
			strippedOfOverrides(output.Plan+output.Apply))
	}
	return verdict
}

// bothObservers lets two observers see the commands.
func bothObservers(first, second tfcli.Observer) tfcli.Observer {
	return func(unobserved *tfcli.Dir, args []string) func(tfcli.Result) {
		one, other := first(unobserved, args), second(unobserved, args)
		return func(result tfcli.Result) {
			one(result)
			other(result)
		}
	}
}

// tally sums up verdicts.
type tally struct {
	mu      sync.Mutex
	applies int
	sum     judge.Verdict
}

// allVerdicts are those of this process.
var allVerdicts tally

func (t *tally) add(verdict judge.Verdict) {
	t.mu.Lock()
	defer t.mu.Unlock()
	// An apply without components must still delete and restart nothing, but it would inflate the count.
	if verdict.Components > 0 {
		t.applies++
	}
	t.sum.Add(verdict)
}

// summary returns the counts of the judge; empty if nothing was checked.
func (t *tally) summary() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.applies == 0 {
		return ""
	}
	text := fmt.Sprintf("The judge has checked %d applies and destroys, with %d deletions, %d restarts, %d hooks and %d fields. Findings: %d\n",
		t.applies, t.sum.Deletions, t.sum.Restarts, t.sum.Hooks, t.sum.Fields, len(t.sum.Findings))
	excused := map[judge.Exception]int{}
	for _, exception := range t.sum.Excused {
		excused[exception]++
	}
	for _, exception := range slices.Sorted(maps.Keys(excused)) {
		text += fmt.Sprintf("%6d times excused: %s\n", excused[exception], exception)
	}
	return text
}
