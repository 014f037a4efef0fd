package main

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestProgress(t *testing.T) {
	for name, c := range map[string]struct {
		terminal bool
		want     string
	}{
		"a log gets a line for each silent minute": {
			want: "s: compiling the tests (1m0s)\ns: 1 tests have ended (2m0s), running TestB\nok\n",
		},
		"a terminal gets one line, which the report erases": {
			terminal: true,
			want: "\rs: compiling the tests (1m0s)\033[K\rs: 1 tests have ended (1m30s)\033[K" +
				"\rs: 1 tests have ended (2m0s), running TestB\033[K\r\033[Kok\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			p := newProgress("s", 0, &out)
			p.terminal = c.terminal
			p.show(p.start.Add(time.Minute))
			p.count(event{Action: "run", Test: "TestA"})
			p.count(event{Action: "pass", Test: "TestA"})
			p.count(event{Action: "pass"})
			p.show(p.start.Add(90 * time.Second))
			p.count(event{Action: "run", Test: "TestB"})
			p.show(p.start.Add(2 * time.Minute))
			_, _ = fmt.Fprintln(p, "ok")
			if out.String() != c.want {
				t.Errorf("got %q, want %q", out.String(), c.want)
			}
		})
	}
}
