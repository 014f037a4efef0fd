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
	change    = "change"
	changeOne = "change of one chart"
	changeAll = "change of all charts"
	destroy   = "destroy"
	memory    = "peak memory"
)

// memoryOf returns the name of the figure for the peak memory of one command.
func memoryOf(figure string) string { return memory + ", " + figure }

func isMemory(figure string) bool { return strings.HasPrefix(figure, memory) }

// A step is an apply that changes variables.
type step struct {
	figure    string
	variables []string
}

// changeEach changes one annotation in each release.
var changeEach = []step{{change, []string{"-var=level=debug"}}}

// live creates, plans, changes and destroys the configuration. It destroys after a failure, too.
func (w *workspace) live(ctx context.Context, changes []step) (sample, error) {
	measured := sample{}
	measure := func(figure, command string, args ...string) error {
		peak := watchMemory()
		took, err := w.run(ctx, command, args...)
		measured[figure], measured[memoryOf(figure)] = int64(took), peak()
		measured[memory] = max(measured[memory], measured[memoryOf(figure)])
		return err
	}
	err := measure(create, "apply", "-auto-approve")
	if err == nil {
		err = measure(plan, "plan", "-detailed-exitcode")
	}
	var variables []string
	for _, s := range changes {
		if err == nil {
			variables = s.variables
			err = measure(s.figure, "apply", slices.Concat([]string{"-auto-approve"}, variables)...)
		}
	}
	return measured, errors.Join(err, measure(destroy, "destroy", slices.Concat([]string{"-auto-approve"}, variables)...))
}
