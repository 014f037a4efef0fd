package acceptance

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

// livesReport sums up the lives of the corpus.
type livesReport struct {
	mu           sync.Mutex
	right, wrong []string
	// circumstances has the names of the charts for each circumstance.
	circumstances map[string][]string
	// warnings has, for each title, the name of the chart for each time that it was printed.
	warnings map[string][]string
	// expected has the same for the steps that follow a troubled past. A healthy chart should not add to warnings.
	expected map[string][]string
}

func newLivesReport() *livesReport {
	return &livesReport{circumstances: map[string][]string{}, warnings: map[string][]string{}, expected: map[string][]string{}}
}

var (
	endOfWarning  = regexp.MustCompile(`(?m)^(component\.web: |Apply complete|Destroy complete|Error: |─)`)
	numberInTitle = regexp.MustCompile(`\b\d+\b`)
	// aroundWarning matches what Terraform adds to a warning.
	aroundWarning = regexp.MustCompile(`\n\n  with .*\n.*\n.*\n|\(and .* elsewhere\)`)
)

// noteWarnings logs and counts the warnings that Terraform has printed.
func (l *life) noteWarnings(step, said string) {
	l.report.mu.Lock()
	defer l.report.mu.Unlock()
	counts := l.report.warnings
	if l.troubled {
		counts = l.report.expected
	}
	for _, warning := range strings.Split(said, "\nWarning: ")[1:] {
		warning = strings.TrimSpace(aroundWarning.ReplaceAllString(endOfWarning.Split(warning, 2)[0], ""))
		l.Logf("%s warns: %s", step, warning)
		l.warned += warning + "\n"
		title, _, _ := strings.Cut(strings.ReplaceAll(warning, l.namespace, "NAMESPACE"), "\n")
		title = numberInTitle.ReplaceAllString(title, "N")
		counts[title] = append(counts[title], l.name)
	}
}

func (r *livesReport) add(name string, under circumstance, failed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.circumstances[string(under)] = append(r.circumstances[string(under)], name)
	if failed {
		r.wrong = append(r.wrong, name)
	} else {
		r.right = append(r.right, name)
	}
}

func (r *livesReport) log(t *testing.T) {
	t.Helper()
	t.Logf("%d of %d lives go right; wrong: %v", len(r.right), len(r.right)+len(r.wrong), r.wrong)
	logTitles(t, r.circumstances)
	t.Log("warnings:")
	logTitles(t, r.warnings)
	t.Log("after a troubled past:")
	logTitles(t, r.expected)
}

func logTitles(t *testing.T, counts map[string][]string) {
	t.Helper()
	for _, title := range slices.Sorted(maps.Keys(counts)) {
		charts := slices.Sorted(slices.Values(counts[title]))
		t.Logf("%3d times %q: %v", len(charts), title, slices.Compact(charts))
	}
}
