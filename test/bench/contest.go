package main

import (
	"context"
	"fmt"
	"slices"
)

// A contest compares the provider with helm_release for one or two workloads, side by side.
type contest struct {
	title, text string
	// figures are the rows of the table.
	figures []string
	sides   []side
}

// A side is a workload of a contest.
type side struct {
	workload workload
	distance distance
	// targets are by figure.
	targets map[string]target
}

// A target returns a limit for a figure, and whether the measured pair is within it. first is the pair of the first side.
type target func(figure string, measured, first pair) string

// ratioAtMost limits the ratio to helm_release.
func ratioAtMost(most float64) target {
	return func(figure string, measured, _ pair) string {
		return budget(fmt.Sprint(most), measured.ratio(figure) <= most)
	}
}

// worseAtMost limits by how much the ratio exceeds that of the first side.
func worseAtMost(margin float64) target {
	return func(figure string, measured, first pair) string {
		return ratioAtMost(rounded(first.ratio(figure)+margin))(figure, measured, first)
	}
}

// amountAtMost limits the provider's own number.
func amountAtMost(most int64) target {
	return func(figure string, measured, _ pair) string {
		return budget(amount(figure, most), measured.ours[figure] <= most)
	}
}

// measurement returns the contest under a name for -only.
func (c contest) measurement(name string) measurement {
	return measurement{name, func(b *bench, ctx context.Context) (table, error) {
		var pairs []pair
		for _, s := range c.sides {
			p, err := b.compare(ctx, s.workload, s.distance)
			if err != nil {
				return table{}, err
			}
			pairs = append(pairs, p)
		}
		return c.table(pairs), nil
	}}
}

// table takes a pair for each side.
func (c contest) table(pairs []pair) table {
	t := table{title: c.title, text: c.text, header: []string{""}, labels: 1}
	group := barGroup{title: c.title}
	for _, s := range c.sides {
		t.header = append(t.header, s.workload.name+": component", "helm_release", "Ratio")
		if s.targets != nil {
			t.header = append(t.header, "Target")
		}
		group.panels = append(group.panels, s.workload.name)
	}
	for _, figure := range c.figures {
		if !pairs[0].has(figure) {
			continue
		}
		row := []string{figure}
		for i, s := range c.sides {
			row = append(row, s.cells(figure, pairs[i], pairs[0])...)
		}
		t.rows = append(t.rows, row)
		if slices.Contains(commands, figure) {
			group.rows = append(group.rows, barsOf(figure, pairs...))
		}
	}
	t.plot = []barGroup{group}
	return t
}

func (s side) cells(figure string, measured, first pair) []string {
	cells := measured.cells(figure)
	switch {
	case s.targets == nil:
		return cells
	case s.targets[figure] == nil:
		return append(cells, "")
	}
	return append(cells, s.targets[figure](figure, measured, first))
}
