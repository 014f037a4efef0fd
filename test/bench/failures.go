package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"

	"github.com/kubewave/terraform-provider-component/test/servers/flaky"
	"github.com/kubewave/terraform-provider-component/test/support/live"
	"github.com/kubewave/terraform-provider-component/test/support/shopchart"
)

// The figures of lives with failing requests. They are counts.
const (
	allLives       = "trials"
	rightLives     = "trials that succeed"
	failedLives    = "trials that end with a failed command"
	wrongHooks     = "trials that skip or repeat a hook"
	allRequests    = "requests"
	failedRequests = "requests that fail"
)

// livesPerRun is the number of concurrent lives. Nothing is timed, so they may share the machine.
const livesPerRun = 4

// measureFailures gives both contenders the same seeds.
func (b *bench) measureFailures(ctx context.Context) (table, error) {
	ours, helm := b.failingLives(component), b.failingLives(helmRelease)
	if _, err := b.repeat(ctx, ours, helm); err != nil {
		return table{}, err
	}
	p := pair{ours: sum(b.results.Runs[ours.name][:b.runs]), helm: sum(b.results.Runs[helm.name][:b.runs])}
	t := table{
		title: "When requests fail", header: []string{"", component.name, helmRelease.name}, labels: 1,
		text: fmt.Sprintf(`A chart with four hooks is created, planned, changed and destroyed, while %d%% of the requests fail.
A failed request gets the status 429, 500 or 503, no answer, or an incomplete one. A 500 comes before or
after the server has made the change. A trial succeeds
if each command succeeds at once, and each hook runs once. These figures are sums over all runs.`, flaky.Percent),
	}
	for _, figure := range []string{allLives, rightLives, failedLives, wrongHooks, allRequests, failedRequests} {
		t.rows = append(t.rows, []string{figure, fmt.Sprint(p.ours[figure]), fmt.Sprint(p.helm[figure])})
	}
	return t, nil
}

func sum(samples []sample) sample {
	total := sample{}
	for _, s := range samples {
		for figure, n := range s {
			total[figure] += n
		}
	}
	return total
}

func (b *bench) failingLives(c contender) experiment {
	name := "failing requests, " + c.name
	return experiment{name, func(ctx context.Context) (sample, error) {
		done := len(b.results.Runs[name]) * livesPerRun
		if done == 0 {
			// A mistake in the chart or the proxy must not count against a contender.
			control, err := b.failingLife(ctx, c, b.cluster.newNamespace(), 0, 0)
			if err != nil {
				return nil, err
			}
			if control[rightLives] == 0 {
				return nil, errors.New("a trial fails although no request fails")
			}
		}
		lives, errs := make([]sample, livesPerRun), make([]error, livesPerRun)
		var running sync.WaitGroup
		for i := range lives {
			namespace := b.cluster.newNamespace()
			running.Go(func() { lives[i], errs[i] = b.failingLife(ctx, c, namespace, flaky.Percent, uint64(done+i+1)) })
		}
		running.Wait()
		return sum(lives), errors.Join(errs...)
	}}
}

// failingLife returns an error only if the life cannot be judged.
func (b *bench) failingLife(ctx context.Context, c contender, namespace string, percent int, seed uint64) (sample, error) {
	config, err := live.Config(b.kubeconfig)
	if err != nil {
		return nil, err
	}
	proxy, err := flaky.Start(config, percent, seed)
	if err != nil {
		return nil, err
	}
	defer proxy.Close()
	w, err := b.shopWorkspace(c, namespace, proxy.Kubeconfig())
	if err != nil {
		return nil, err
	}
	jobs, err := b.cluster.watchJobs(ctx, namespace)
	if err != nil {
		return nil, err
	}
	defer jobs.Stop()
	outcome := rightLives
	if failure := w.liveUntilFailure(ctx); failure != nil {
		outcome = failedLives
		fmt.Fprintf(os.Stderr, "%s with the seed %d: %v\n", c.name, seed, failure)
	} else if hooks, err := jobs.created(ctx); err != nil {
		return nil, err
	} else if !slices.Equal(hooks, shopchart.Hooks()) {
		outcome = wrongHooks
		fmt.Fprintf(os.Stderr, "%s with the seed %d has run the hooks %v\n", c.name, seed, hooks)
	}
	requests, failures := proxy.Report()
	return sample{allLives: 1, outcome: 1, allRequests: int64(requests), failedRequests: int64(len(failures))}, ctx.Err()
}

func (b *bench) shopWorkspace(c contender, namespace string, kubeconfig []byte) (*workspace, error) {
	program, err := exec.LookPath("terraform-provider-helm_v" + helmVersion)
	if err != nil {
		return nil, fmt.Errorf("%w:\n%w", errNoMaterial, err)
	}
	folder := filepath.Join(b.dir, namespace)
	chart, err := shopchart.Write(folder)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(folder, "kubeconfig")
	w, err := b.newWorkspace(c.header(file, namespace) + c.resources([]release{{name: "shop", path: chart, values: "local.mark"}}, nil, true))
	if err != nil {
		return nil, err
	}
	return w, errors.Join(os.WriteFile(file, kubeconfig, 0o600), w.cli.Override("hashicorp/helm", filepath.Dir(program)))
}

func (w *workspace) liveUntilFailure(ctx context.Context) error {
	for _, command := range [][]string{applying, planning, slices.Concat(applying, changeEach[0].variables), {"destroy", "-auto-approve"}} {
		if _, err := w.run(ctx, command[0], command[1:]...); err != nil {
			return err
		}
	}
	return nil
}
