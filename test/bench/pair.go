package main

import (
	"fmt"
	"math"
	"slices"
	"strings"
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

// losses names the figures that are higher than those of helm_release, in one line or none.
func (p pair) losses(title string, figures []string) []string {
	var higher []string
	for _, figure := range figures {
		if p.has(figure) && p.ratio(figure) > 1 {
			higher = append(higher, fmt.Sprintf("%s (%.2f)", figure, p.ratio(figure)))
		}
	}
	return lossLine(title, higher)
}

// lossesPerSentence keeps the page within the limit of test/docs for the words of a sentence.
const lossesPerSentence = 4

func lossLine(title string, higher []string) []string {
	if len(higher) == 0 {
		return nil
	}
	var sentences []string
	for some := range slices.Chunk(higher, lossesPerSentence) {
		sentences = append(sentences, strings.Join(some, "; "))
	}
	return []string{fmt.Sprintf("**%s:** %s.", title, strings.Join(sentences, ".\n  Also "))}
}
