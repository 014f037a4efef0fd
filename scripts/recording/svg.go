package main

import (
	"fmt"
	"html"
	"strings"
	"unicode/utf8"
)

// The size of the terminal. A README on GitHub is about as wide.
const (
	columns    = 112
	fontSize   = 12.0
	charWidth  = 0.602 * fontSize
	lineHeight = 17.0
	padding    = 16.0
	titleBar   = 30.0
)

// The speed of the user, in seconds.
const (
	perCharacter = 0.03
	beforeOutput = 0.2
	perScreen    = 0.7
	perWait      = 1.5
)

// style draws the terminal in the same colours on light and dark pages. Only animations hide lines,
// so viewers without animations show the end of the recording. The delay makes that the first frame too,
// for previews.
const style = `
text { font: 12px ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", "Liberation Mono", monospace; fill: #d1d7e0; white-space: pre; }
.t { fill: #9198a1; }
.b { fill: #f0f6fc; font-weight: 600; }
.a { fill: #57d364; }
.c { fill: #e3b341; }
.d { fill: #ff8a80; }
.s { visibility: hidden; animation: shown linear; }
.l { animation: hidden linear; }
.s, .l { animation-delay: 1.5s; }
@keyframes hidden { from, to { visibility: hidden; } }
@keyframes shown { from, to { visibility: visible; } }
@media (prefers-reduced-motion: reduce) { .s, .l { animation: none; } }
`

// screen draws what one scene prints, line by line.
type screen struct {
	text strings.Builder
	row  int
	now  float64
}

// draw returns the animation. It plays once, and the last scene stays.
func draw(scenes []scene) string {
	var body strings.Builder
	rows, begin := 0, 0.0
	for i, scene := range scenes {
		s := &screen{now: begin}
		for _, step := range scene {
			s.play(step)
		}
		rows = max(rows, s.row)
		if i < len(scenes)-1 {
			// Each line is hidden until it is printed, and the scene is hidden when it ends.
			fmt.Fprintf(&body, "<g class=\"s\" style=\"animation-duration:%.2fs\">\n%s</g>\n", s.now, s.text.String())
		} else {
			body.WriteString(s.text.String())
		}
		begin = s.now
	}
	width, height := 2*padding+columns*charWidth, titleBar+2*padding+float64(rows)*lineHeight
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %.0f %.0f" width="%.0f" height="%.0f" role="img" aria-labelledby="title">
<title id="title">A rollout shows its progress, the plan names the changed fields, and an apply that hangs says which pod it waits for, and why.</title>
<style>%s</style>
<rect x="0.5" y="0.5" width="%.0f" height="%.0f" rx="8" fill="#151b23" stroke="#3d444d"/>
<circle cx="20" cy="16" r="5" fill="#ff5f57"/><circle cx="38" cy="16" r="5" fill="#febc2e"/><circle cx="56" cy="16" r="5" fill="#28c840"/>
%s</svg>
`, width, height, width, height, style, width-1, height-1, body.String())
}

// play types a command, and prints its output.
func (s *screen) play(step step) {
	if s.row > 0 {
		s.row++
	}
	if step.remark != "" {
		s.print(span("t", "# "+step.remark), s.now)
		s.now += 0.8
	}
	s.typed(step.command)
	s.now += beforeOutput
	for _, lines := range step.screens {
		s.flash(lines)
	}
	for _, line := range step.waiting {
		s.output(line)
		s.now += perWait
	}
	for i, line := range step.output {
		s.output(line)
		if i == 0 {
			s.now += step.works
		}
	}
	s.now += step.reading
}

// output prints a line of a command.
func (s *screen) output(line string) {
	for _, row := range wrapped(line) {
		s.print(coloured(row), s.now)
	}
}

// flash shows lines for a moment, and erases them.
func (s *screen) flash(lines []string) {
	row := s.row
	fmt.Fprintf(&s.text, "<g class=\"s\" style=\"animation-duration:%.2fs\">\n", s.now+perScreen)
	for _, line := range lines {
		s.print(coloured(line), s.now)
	}
	s.text.WriteString("</g>\n")
	s.row, s.now = row, s.now+perScreen
}

// typed prints a command character by character.
func (s *screen) typed(command string) {
	var typed strings.Builder
	start := s.now
	for _, char := range command {
		s.now += perCharacter
		fmt.Fprintf(&typed, `<tspan class="l" style="animation-duration:%.2fs">%s</tspan>`, s.now, html.EscapeString(string(char)))
	}
	s.print(span("a", "$")+` <tspan class="b">`+typed.String()+`</tspan>`, start)
}

// print adds a line that appears at a point in time.
func (s *screen) print(content string, at float64) {
	s.row++
	y := titleBar + padding + float64(s.row)*lineHeight - 5
	fmt.Fprintf(&s.text, `<text x="%.0f" y="%.0f" class="l" style="animation-duration:%.2fs" xml:space="preserve">%s</text>`+"\n", padding, y, at, content)
}

// signs maps the signs for changes in a plan to their colours.
var signs = map[string]string{"+": "a", "~": "c", "-": "d"}

// titles maps the beginnings of highlighted lines to their colours.
var titles = map[string]string{"#": "b", "Plan:": "b", "Apply complete!": "a", "Error:": "d"}

// coloured returns a line as Terraform prints it.
func coloured(line string) string {
	text := strings.TrimLeft(line, " ")
	indent := line[:len(line)-len(text)]
	for sign, class := range signs {
		if rest, ok := strings.CutPrefix(text, sign+" "); ok {
			return indent + span(class, sign) + " " + html.EscapeString(rest)
		}
	}
	for title, class := range titles {
		if strings.HasPrefix(text, title+" ") {
			return indent + span(class, text)
		}
	}
	return html.EscapeString(line)
}

func span(class, text string) string {
	return fmt.Sprintf(`<tspan class="%s">%s</tspan>`, class, html.EscapeString(text))
}

// wrapped breaks a line as a terminal does.
func wrapped(line string) []string {
	var rows []string
	for utf8.RuneCountInString(line) > columns {
		runes := []rune(line)
		rows = append(rows, string(runes[:columns]))
		line = string(runes[columns:])
	}
	return append(rows, line)
}
