package main

import "fmt"

// memoryBudget is the memory in bytes that the processes of the provider may take for one chart.
const memoryBudget = 500e6

// A comparison contains the medians of a workload, with a pair for each of the distances.
type comparison struct {
	workload workload
	pairs    []pair
}

// target returns the target of a figure, and whether it is met. Only single releases have targets.
// Without a target, the text is empty.
func (c comparison) target(place int, figure string) (text string, met bool) {
	most, exists := distances[place].targets[figure]
	switch p := c.pairs[place]; {
	case len(c.workload.releases) > 1:
		return "", true
	case figure == memory:
		return megabytes(memoryBudget), p.ours[memory] < memoryBudget
	case exists:
		return fmt.Sprint(most), p.ratio(figure) <= most
	}
	return "", true
}

const comparisonText = `Both resources install the same public charts with the same values, and neither waits for pods.
A ratio below 1 means that ` + "`component`" + ` needs less than ` + "`helm_release`" + `.

- For the columns "40 ms", a relay delays all bytes to and from the API server by 20 ms each way.
  It does not limit the bandwidth. For the columns "Local", there is no relay.
- The two resources take turns. Each run starts with a new namespace, empty caches, and none of the
  chart's CRDs. The commands of a run share their caches.
- The change is a plan and an apply, for one annotation of one workload in each release.
- The memory is that of all processes of a provider together, sampled 20 times a second.`

// comparisonTable puts the distances side by side.
func comparisonTable(all []comparison) table {
	t := table{title: "One chart at a time", text: comparisonText, header: []string{"Chart", "Command"}, labels: 2}
	for _, d := range distances {
		t.header = append(t.header, d.short+": component", "helm_release", "Ratio", "Target")
	}
	figures := []string{create, plan, change, destroy}
	if all[0].pairs[0].has(memory) {
		figures = append(figures, memory)
	}
	for _, c := range all {
		group := barGroup{title: c.workload.name}
		if len(t.plot) == 0 {
			group.panels = []string{"Cluster " + distances[0].name, "Cluster " + distances[1].name}
		}
		for _, figure := range figures {
			t.rows = append(t.rows, c.row(figure))
			if figure != memory {
				group.rows = append(group.rows, barsOf(figure, c.pairs...))
			}
		}
		t.plot = append(t.plot, group)
	}
	return t
}

func (c comparison) row(figure string) []string {
	row := []string{"", figure}
	if figure == create {
		row[0] = c.workload.name
	}
	for place, p := range c.pairs {
		target, met := c.target(place, figure)
		if target != "" {
			target = budget(target, met)
		}
		row = append(append(row, p.cells(figure)...), target)
	}
	return row
}
