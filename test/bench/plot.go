package main

import (
	"fmt"
	"html"
	"slices"
	"strings"
	"time"
)

var seriesNames = [...]string{"component", "helm_release"}

// bars contains a time for each series.
type bars [len(seriesNames)]time.Duration

// A barGroup is a part of the plot with its own title and scale.
type barGroup struct {
	title string
	// panels are the headings of the panels for this group and the following ones; nil to keep them.
	panels []string
	rows   []barRow
}

// A barRow has the bars of one command, with two panels side by side.
type barRow struct {
	label  string
	panels []bars
}

func (g barGroup) longest() time.Duration {
	var longest time.Duration
	for _, row := range g.rows {
		for _, panel := range row.panels {
			longest = max(longest, slices.Max(panel[:]))
		}
	}
	return longest
}

// The measures of the plot, in pixels.
const (
	plotWidth  = 840
	plotMargin = 20
	barStart   = 180 // where the bars of the first panel begin
	panelWidth = (plotWidth - plotMargin - barStart) / 2
	barLongest = panelWidth - 70
	barHeight  = 11
	barStep    = 13
	rowGap     = 8
	titleStep  = 30
)

// plotStyle follows the colours of the reader's system. The plot has a background, so that it is
// readable on a page with other colours, too.
const plotStyle = `
text { font: 12px system-ui, -apple-system, "Segoe UI", Helvetica, Arial, sans-serif; fill: #59636e; }
.title { font-size: 14px; font-weight: 600; fill: #1f2328; }
.value { font-size: 11px; fill: #1f2328; }
.page { fill: #ffffff; stroke: #d1d9e0; }
.s0 { fill: #0969da; }
.s1 { fill: #afb8c1; }
@media (prefers-color-scheme: dark) {
  text { fill: #9198a1; }
  .title, .value { fill: #f0f6fc; }
  .page { fill: #0d1117; stroke: #3d444d; }
  .s0 { fill: #4493f8; }
  .s1 { fill: #656c76; }
}
`

// plot draws the groups below each other. All bars of a group have the same scale.
func plot(title string, groups []barGroup) string {
	var body strings.Builder
	text := func(x, y int, class, content string) {
		fmt.Fprintf(&body, `<text x="%d" y="%d" class="%s">%s</text>`+"\n", x, y, class, html.EscapeString(content))
	}
	y := plotMargin
	text(plotMargin, y+12, "title", title)
	y += titleStep
	for i, name := range seriesNames {
		x := plotMargin + i*120
		fmt.Fprintf(&body, `<rect x="%d" y="%d" width="11" height="11" rx="2" class="s%d"/>`+"\n", x, y, i)
		text(x+17, y+10, "", name)
	}
	text(barStart+panelWidth, y+10, "", "Shorter is better. Each chart has its own scale.")
	y += barHeight
	for _, group := range groups {
		if len(group.panels) > 0 {
			y += titleStep
		}
		for i, heading := range group.panels {
			text(barStart+i*panelWidth, y, "title", heading)
		}
		y += titleStep - rowGap
		text(plotMargin, y, "title", group.title)
		y += rowGap + 4
		scale := barLongest / group.longest().Seconds()
		for _, row := range group.rows {
			text(plotMargin, y+barStep+4, "", row.label)
			for i, panel := range row.panels {
				for series, took := range panel {
					if took == 0 {
						continue // not measured
					}
					x, top, width := barStart+i*panelWidth, y+series*barStep, max(1, scale*took.Seconds())
					fmt.Fprintf(&body, `<rect x="%d" y="%d" width="%.1f" height="%d" rx="2" class="s%d"/>`+"\n", x, top, width, barHeight, series)
					text(x+int(width)+6, top+barHeight-1, "value", seconds(took))
				}
			}
			y += len(seriesNames)*barStep + rowGap
		}
	}
	y += plotMargin - rowGap
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%d" height="%d" role="img" aria-labelledby="title">
<title id="title">%s</title>
<style>%s</style>
<rect x="0.5" y="0.5" width="%d" height="%d" rx="6" class="page"/>
%s</svg>
`, plotWidth, y, plotWidth, y, html.EscapeString(title), plotStyle, plotWidth-1, y-1, body.String())
}
