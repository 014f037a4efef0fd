package main

import (
	"fmt"
	"math"
)

// A pair has the medians of both contenders for one workload.
type pair struct {
	ours, helm sample
}

// ratio is rounded as the page shows it, so that no verdict contradicts its number.
func (p pair) ratio(figure string) float64 {
	return rounded(float64(p.ours[figure]) / float64(p.helm[figure]))
}

func rounded(ratio float64) float64 { return math.Round(100*ratio) / 100 }

// has reports whether a figure was measured. A workload may lack a step, and only Linux tells memory and CPU time.
func (p pair) has(figure string) bool { return p.helm[figure] > 0 }

// cells returns the two numbers of a figure, and their ratio. They are empty if it was not measured.
func (p pair) cells(figure string) []string {
	if !p.has(figure) {
		return []string{"", "", ""}
	}
	return []string{amount(figure, p.ours[figure]), amount(figure, p.helm[figure]), fmt.Sprintf("%.2f", p.ratio(figure))}
}

// barsOf returns the bars of a figure, with a panel for each pair.
func barsOf(figure string, pairs ...pair) barRow {
	row := barRow{label: figure}
	for _, p := range pairs {
		row.panels = append(row.panels, bars{p.ours.time(figure), p.helm.time(figure)})
	}
	return row
}
