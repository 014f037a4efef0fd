package main

import (
	"context"
	"fmt"
	"os/exec"
	"sync"
)

const (
	// cpuTime is the figure for the processor time of Terraform and all that it starts.
	cpuTime = "CPU time"
	// manyBudget is how many times the CPU time may grow with ten times the components.
	manyBudget = 11
)

// measureMany plans configurations with few and with many small components.
func (b *bench) measureMany(ctx context.Context) (table, error) {
	counts := []int{max(1, b.components/10), b.components}
	found, err := b.repeat(ctx, b.planOf(ctx, counts[0]), b.planOf(ctx, counts[1]))
	if err != nil {
		return table{}, err
	}
	t := table{
		title: "Many components",
		text: "A plan without changes, for components that each have a chart with 5 ConfigMaps. The cluster is on the same\n" +
			"machine. The CPU time is that of Terraform and the provider.",
		header: []string{"Components", "Time", cpuTime, "Ratio", "Budget"},
	}
	for i, count := range counts {
		t.rows = append(t.rows, []string{fmt.Sprint(count), seconds(found[i].time(plan)), seconds(found[i].time(cpuTime)), "", ""})
	}
	few, many := found[0][cpuTime], found[1][cpuTime]
	t.rows[1][3], t.rows[1][4] = ratio(many, few), budget(fmt.Sprint(manyBudget), many < manyBudget*few)
	return t, nil
}

// planOf returns the experiment for a number of components. A plan writes nothing, so all runs share one installation.
func (b *bench) planOf(ctx context.Context, components int) experiment {
	installed := sync.OnceValues(func() (*workspace, error) {
		w, err := b.chartWorkspace(b.kubeconfig, b.cluster.newNamespace(), components, 5)
		if err == nil {
			_, err = w.run(ctx, "apply", "-auto-approve")
		}
		return w, err
	})
	return experiment{fmt.Sprintf("%d components", components), func(ctx context.Context) (sample, error) {
		w, err := installed()
		if err != nil {
			return nil, err
		}
		var terraform *exec.Cmd
		watched := workspace{w.path, w.cli.PreparedBy(func(cmd *exec.Cmd) { terraform = cmd })}
		took, err := watched.run(ctx, "plan", "-detailed-exitcode")
		if err != nil {
			return nil, err
		}
		return sample{plan: int64(took), cpuTime: int64(terraform.ProcessState.UserTime() + terraform.ProcessState.SystemTime())}, nil
	}}
}
