package diff

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func numbered(prefix string, n int) []string {
	lines := make([]string, n)
	for i := range lines {
		lines[i] = fmt.Sprint(prefix, i)
	}
	return lines
}

func TestBoundedLines(t *testing.T) {
	long := numbered("a", 3*mostCompared)
	with := func(text string, at ...int) []string {
		lines := slices.Clone(long)
		for _, i := range at {
			lines[i] = text
		}
		return lines
	}
	for name, test := range map[string]struct {
		after []string
		ok    bool
	}{
		"one line changes":               {with("b", 7000), true},
		"the last line is removed":       {long[:len(long)-1], true},
		"two changes are at the limit":   {with("b", 0, mostCompared-1), true},
		"two changes are beyond it":      {with("b", 0, mostCompared), false},
		"a changed line has many words":  {with(strings.Repeat("b ", mostCompared+1), 9), false},
		"a changed line is a long token": {with(strings.Repeat("b", 2*mostCompared), 9), true},
	} {
		var want []Line
		if test.ok {
			want = Change{}.lines(long, test.after)
		}
		got, ok := Change{Before: long, After: test.after}.BoundedLines(func(side any) []string { return side.([]string) })
		if diff := cmp.Diff(want, got); diff != "" || ok != test.ok {
			t.Errorf("%s (ok: %v): %s", name, ok, diff)
		}
	}
}

func TestAbridge(t *testing.T) {
	times := strings.Repeat
	for name, test := range map[string]struct {
		signs, shown string
		omitted      int
	}{
		"a short diff stays":                {"  -+  ", "  -+  ", 0},
		"forty changed lines stay":          {"-" + times("+", 39) + " ", "-" + times("+", 39) + " ", 0},
		"a rewritten text shows both sides": {times("-", 90) + times("+", 80), times("-", 20) + times("+", 20), 130},
		"added lines take all the room":     {times("+", 50), times("+", 40), 10},
		"it ends with a changed line":       {times(" -+ ", 30), times(" -+ ", 19) + " -+", 20},
		"nothing follows a gap":             {times("-", 50) + "  +", times("-", 39), 12},
	} {
		var lines []Line
		for _, sign := range test.signs {
			lines = append(lines, Line{string(sign), "text"})
		}
		shown, omitted := Abridge(lines)
		signs := ""
		for _, line := range shown {
			signs += line.Sign
		}
		if signs != test.shown || omitted != test.omitted {
			t.Errorf("%s: shows %q and omits %d", name, signs, omitted)
		}
	}
	shown, _ := Abridge([]Line{{"+", "x" + times("é", 600)}})
	if want := "x" + times("é", 499) + "… (202 more bytes)"; shown[0].Text != want {
		t.Errorf("a long line becomes %q", shown[0].Text)
	}
}
