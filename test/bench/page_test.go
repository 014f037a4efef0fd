package main

import (
	"flag"
	"strings"
	"testing"
)

func TestCommandLine(t *testing.T) {
	flags := flag.NewFlagSet("bench", flag.ContinueOnError)
	for _, name := range []string{"kubeconfig", "terraform", "provider", "results", "only", "write"} {
		flags.String(name, "", "")
	}
	args := strings.Fields("-kubeconfig=a -terraform b -provider=c -results=d -write docs/benchmarks -only=charts,trips")
	if err := flags.Parse(args); err != nil {
		t.Fatal(err)
	}
	want := "make bench BENCHARGS='-only=charts,trips -write=docs/benchmarks'"
	if got := commandLine(flags); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestPage(t *testing.T) {
	within := table{title: "Trips", header: []string{"Budget", "Time"}, rows: [][]string{{budget("1", true), "4 s"}}}
	over := table{title: "Growth", header: []string{"Ratio", "Target"}, rows: [][]string{{"2.50", budget("2", false)}}}
	compared := table{title: "Times", header: []string{"Ratio"}, rows: [][]string{{"1.50"}}, plot: []barGroup{{}}}
	cases := map[string]struct {
		tables []table
		// want is in the order of the page.
		want, not []string
	}{
		"without the comparison, there is no plot": {
			[]table{within},
			[]string{"commit `abc`", "median of 5 runs", "2 CPUs", "## Trips\n", "4 s", "make bench"},
			[]string{"benchmarks.svg", "Budget", "within"},
		},
		"the page has all ratios, but no targets": {
			[]table{compared, over},
			[]string{"## Times\n", "1.50", "benchmarks.svg", "## Growth\n", "2.50"},
			[]string{"Target", "OVER"},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			text := page(setup{Commit: "`abc`", Hardware: "2 CPUs"}, 5, "make bench", c.tables)
			rest := text
			for _, want := range c.want {
				var found bool
				_, rest, found = strings.Cut(rest, strings.TrimRight(want, "\n"))
				if !found {
					t.Fatalf("%q is missing or too early in:\n%s", want, text)
				}
			}
			for _, not := range c.not {
				if strings.Contains(text, not) {
					t.Errorf("%q is in:\n%s", not, text)
				}
			}
		})
	}
}
