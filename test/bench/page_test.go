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
	within := table{title: "Trips", header: []string{"a"}, rows: [][]string{{budget("1", true)}}}
	over := table{title: "Growth", header: []string{"a"}, rows: [][]string{{budget("1", true)}, {budget("2", false)}}}
	compared := table{
		title: "Times", header: []string{"a"}, rows: [][]string{{budget("1", false)}}, plot: []barGroup{{}}, losses: []string{"Slow."},
	}
	cases := map[string]struct {
		tables []table
		// want is in the order of the page.
		want, not []string
	}{
		"without the comparison, there is no plot": {
			[]table{within},
			[]string{"commit `abc`", "median of 5 runs", "2 CPUs", "## Trips\n", "meets 1 of the 1 targets", "make bench"},
			[]string{"benchmarks.svg", "\n- "},
		},
		"the losses of all tables follow the first table": {
			[]table{compared, over},
			[]string{"## Times\n", "meets 1 of the 3 targets", "\n- Slow.\n", "benchmarks.svg", "## Growth\n"},
			nil,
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
