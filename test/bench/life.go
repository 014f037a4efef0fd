package main

import (
	"context"
	"errors"
	"slices"
	"strings"
)

// The figures of a life.
const (
	create    = "create"
	plan      = "plan without changes"
	laterPlan = "later plan without changes"
	change    = "change"
	changeOne = "change of one chart"
	changeAll = "change of all charts"
	destroy   = "destroy"
	memory    = "peak memory"
)

// memoryOf returns the name of the figure for the peak memory of one command.
func memoryOf(figure string) string { return memory + ", " + figure }

func isMemory(figure string) bool { return strings.HasPrefix(figure, memory) }

// A step is a command with the variables that are set by then.
type step struct {
	figure             string
	command, variables []string
}

var (
	applying = []string{"apply", "-auto-approve"}
	// planning fails if the plan is not empty.
	planning = []string{"plan", "-detailed-exitcode"}
)

// changeEach changes one annotation in each release.
var changeEach = []step{{change, applying, []string{"-var=level=debug"}}}

// live creates, plans, changes and destroys the configuration. It destroys after a failure, too.
func (w *workspace) live(ctx context.Context, changes []step) (sample, error) {
	measured := sample{}
	measure := func(s step) error {
		peak := watchMemory()
		took, err := w.run(ctx, s.command[0], slices.Concat(s.command[1:], s.variables)...)
		measured[s.figure], measured[memoryOf(s.figure)] = int64(took), peak()
		measured[memory] = max(measured[memory], measured[memoryOf(s.figure)])
		return err
	}
	var err error
	end := step{figure: destroy, command: []string{"destroy", "-auto-approve"}}
	for _, s := range slices.Concat([]step{{create, applying, nil}, {plan, planning, nil}}, changes) {
		end.variables = s.variables
		if err = measure(s); err != nil {
			break
		}
	}
	return measured, errors.Join(err, measure(end))
}
