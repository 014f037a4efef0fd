// Command bench measures what the provider costs, next to helm_release, in one run on one cluster:
//
//	bench -kubeconfig FILE -terraform PATH -provider DIRECTORY
//
// With -results, it measures only what that file does not contain. So it can continue after an
// interrupt, and it needs no cluster to write the page from a complete file:
//
//	bench -results FILE -write DIRECTORY
//
// Times depend on the machine. So bench prints numbers over their budget as such, and does not fail.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"time"
)

// A measurement makes a table. The option -only takes its name.
type measurement struct {
	name    string
	measure func(*bench, context.Context) (table, error)
}

// measurements are in the order of the page. They run from the last to the first, because platform fills the cluster.
var measurements = []measurement{
	platformContest().measurement("platform"),
	repositoryContest().measurement("repository"),
	largeContest().measurement("large"),
	slowContest().measurement("slow"),
	{"failures", (*bench).measureFailures},
	{"charts", (*bench).measureCharts},
	{"growth", (*bench).measureGrowth},
	{"trips", (*bench).measureTrips},
	{"many", (*bench).measureMany},
	{"monorepo", (*bench).measureMonorepo},
}

// tableNames lists what -only accepts.
func tableNames() string {
	var names []string
	for _, m := range measurements {
		names = append(names, m.name)
	}
	return strings.Join(names, ", ")
}

// fewestRuns is the number of runs that a figure on the page needs.
const fewestRuns = 3

// bench is one run of the benchmark.
type bench struct {
	kubeconfig, terraform, provider string

	only, chart          string
	write, resultsFile   string
	runs                 int
	releases, components int
	delay                time.Duration
	verbose              bool

	// dir is for configurations and their states.
	dir     string
	results *results
	// cluster is nil until there is something to measure.
	cluster *cluster
}

func main() {
	var b bench
	flag.StringVar(&b.kubeconfig, "kubeconfig", "", "`file` that names a throw-away cluster")
	flag.StringVar(&b.terraform, "terraform", "", "`path` of Terraform or OpenTofu")
	flag.StringVar(&b.provider, "provider", "", "`directory` of the provider")
	flag.StringVar(&b.only, "only", "platform,large,slow,failures,growth,trips", "`tables` to measure, among "+tableNames())
	flag.StringVar(&b.chart, "chart", "", "compare only the charts with one of these `texts` in their names, separated by commas")
	flag.StringVar(&b.write, "write", "", "`directory` for README.md and benchmarks.svg, with the chosen tables")
	flag.StringVar(&b.resultsFile, "results", "", "JSON `file` that keeps each run; the runs in it are not measured again")
	flag.IntVar(&b.runs, "runs", fewestRuns, "`number` of runs of which each figure is the median")
	flag.IntVar(&b.releases, "releases", 40, "`number` of releases of podinfo in the table charts")
	flag.IntVar(&b.components, "components", 160, "largest `number` of components in the table many")
	flag.DurationVar(&b.delay, "delay", 200*time.Millisecond, "`time` that each request of the table trips takes longer")
	flag.BoolVar(&b.verbose, "v", false, "list the requests of the table trips")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := b.run(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// chosen returns the measurements that the options ask for, or what is wrong with the options.
func (b *bench) chosen() ([]measurement, error) {
	switch {
	case min(b.runs, b.releases, b.components) < 1:
		return nil, errors.New("-runs, -releases and -components must be at least 1")
	case b.write != "" && b.runs < fewestRuns:
		return nil, fmt.Errorf("-write needs at least %d runs for each figure, but -runs is %d", fewestRuns, b.runs)
	}
	if _, err := chosenWorkloads(b.chart, b.releases); err != nil {
		return nil, err
	}
	names := strings.Split(b.only, ",")
	for _, name := range names {
		if !slices.ContainsFunc(measurements, func(m measurement) bool { return m.name == name }) {
			return nil, fmt.Errorf("there is no table %q", name)
		}
	}
	return slices.DeleteFunc(slices.Clone(measurements), func(m measurement) bool { return !slices.Contains(names, m.name) }), nil
}

func (b *bench) run(ctx context.Context) (err error) {
	chosen, err := b.chosen()
	if err != nil {
		return err
	}
	b.results, err = readResults(b.resultsFile)
	if err != nil {
		return err
	}
	b.dir, err = os.MkdirTemp("", "bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(b.dir)
	defer func() {
		if b.cluster != nil && ctx.Err() == nil {
			err = errors.Join(err, b.cluster.clean(ctx))
		}
	}()
	var tables []table
	for _, m := range slices.Backward(chosen) {
		t, err := m.measure(b, ctx)
		if errors.Is(err, errNoMaterial) {
			fmt.Fprintf(os.Stderr, "leaving out the table %s: %v\n", m.name, err)
			continue
		}
		if err != nil {
			return err
		}
		fmt.Println(t.markdown())
		tables = slices.Insert(tables, 0, t)
	}
	if b.write == "" {
		return nil
	}
	return b.writePage(tables)
}
