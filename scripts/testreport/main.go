// Command testreport summarises the output of go test -json. It prints a line for each package, the
// output of failed tests, the reasons for skipped tests, the slowest tests, and the total.
//
//	go test -json ./... | testreport -suite engine -totals FILE   one suite
//	testreport -totals FILE                                       the sum of all suites in FILE
//
// It exits with 1 if a test failed. If a test exceeds -deadline, it stops the go test of its pipeline,
// prints the stacks, and exits with 3.
package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const exitBlocked = 3

var errBlocked = errors.New("has not ended")

func main() {
	suite := flag.String("suite", "", "`name` of the suite whose go test -json is read from standard input")
	totals := flag.String("totals", "", "`file` that collects the totals of the suites")
	deadline := flag.Duration("deadline", 0, "how long one test may take, without its subtests and its wait in t.Parallel")
	flag.Parse()
	failed, err := run(*suite, *totals, *deadline, os.Stdin, os.Stdout)
	if err != nil {
		fmt.Fprintln(os.Stderr, "testreport:", err)
		if errors.Is(err, errBlocked) {
			os.Exit(exitBlocked)
		}
		os.Exit(2)
	}
	if failed {
		os.Exit(1)
	}
}

// run reports a suite, or the sum of all suites if suite is empty. failed reports whether a test
// has failed.
func run(suite, totals string, deadline time.Duration, in io.Reader, out io.Writer) (failed bool, err error) {
	if suite == "" {
		sum, err := readTotals(totals)
		if err != nil {
			return false, err
		}
		_, err = fmt.Fprintf(out, "total: %s\n", sum)
		return sum.failed > 0, err
	}
	r := newReport(newProgress(suite, deadline, out))
	if err := r.read(in); err != nil {
		return false, err
	}
	r.printSlowest()
	sum := r.total()
	if _, err := fmt.Fprintf(r.out, "%s: %s\n\n", suite, sum); err != nil {
		return false, err
	}
	return sum.failed > 0, errors.Join(r.out.blocked, appendTotal(totals, sum))
}

// total counts tests. A test with subtests counts as its subtests.
type total struct {
	passed, failed, skipped int
}

func (t total) String() string {
	return fmt.Sprintf("%d passed, %d failed, %d skipped", t.passed, t.failed, t.skipped)
}

func appendTotal(path string, t total) (err error) {
	if path == "" {
		return nil
	}
	f, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer func() {
		if e := f.Close(); err == nil {
			err = e
		}
	}()
	_, err = fmt.Fprintln(f, t)
	return err
}

func readTotals(path string) (sum total, err error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return sum, err
	}
	for line := range strings.Lines(string(data)) {
		var t total
		if _, err := fmt.Sscanf(line, "%d passed, %d failed, %d skipped", &t.passed, &t.failed, &t.skipped); err != nil {
			return sum, fmt.Errorf("%s: %w", path, err)
		}
		sum.passed += t.passed
		sum.failed += t.failed
		sum.skipped += t.skipped
	}
	return sum, nil
}

// event is one line of go test -json.
type event struct {
	Action     string
	Package    string
	ImportPath string
	Test       string
	Output     string
	Elapsed    float64
}

func (e event) isEnd() bool { return e.Action == "pass" || e.Action == "fail" || e.Action == "skip" }

// report collects the events of a suite. Its maps are keyed by package and test.
type report struct {
	out         *progress
	output      map[string]*strings.Builder
	ended       map[string]string // the action
	order       []string          // the keys of ended
	parents     map[string]bool   // tests that have subtests
	failedBelow map[string]bool   // tests and packages with a failed test in them
	seconds     map[string]float64
}

func newReport(out *progress) *report {
	return &report{
		out:         out,
		output:      map[string]*strings.Builder{},
		ended:       map[string]string{},
		parents:     map[string]bool{},
		failedBelow: map[string]bool{},
		seconds:     map[string]float64{},
	}
}

// read reads all events. It prints other lines unchanged, because they are errors of the go command.
func (r *report) read(in io.Reader) error {
	defer r.out.watch()()
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 64<<20)
	for lines.Scan() {
		var e event
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			r.printf("%s\n", lines.Text())
			continue
		}
		r.out.count(e)
		r.add(e)
	}
	return lines.Err()
}

func (r *report) add(e event) {
	key := testKey(e.Package, e.Test)
	if e.ImportPath != "" {
		key = "build of " + e.ImportPath
	}
	switch e.Action {
	case "output", "build-output":
		if r.output[key] == nil {
			r.output[key] = &strings.Builder{}
		}
		r.output[key].WriteString(e.Output)
	case "build-fail":
		r.printf("%s", r.text(key))
	case "pass", "fail", "skip":
		if e.Test == "" {
			r.endPackage(e)
			return
		}
		if e.Action == "skip" && skipReason(r.text(key)) == testneed.OtherTier {
			e.Action = otherTier
		}
		r.seconds[key] = e.Elapsed
		r.end(key, e.Action)
	}
}

// otherTier is the result of a test that another suite runs. It is neither counted nor listed.
const otherTier = "other tier"

func testKey(pkg, test string) string {
	return pkg + " " + test
}

// end records the result of a test for the test itself, its parents and its package.
func (r *report) end(key, action string) {
	r.ended[key] = action
	r.order = append(r.order, key)
	pkg, test, _ := strings.Cut(key, " ")
	for i := strings.LastIndexByte(test, '/'); i >= 0; i = strings.LastIndexByte(test[:i], '/') {
		r.parents[testKey(pkg, test[:i])] = true
		if action == "fail" {
			r.failedBelow[testKey(pkg, test[:i])] = true
		}
	}
	if action == "fail" {
		r.failedBelow[pkg] = true
	}
}

// endPackage prints the line of a package with its failed and skipped tests. If the package failed
// without a failed test, because of a build error, a panic or a timeout, it also prints the output
// of the package.
func (r *report) endPackage(e event) {
	if e.Action == "skip" {
		return // a package without tests
	}
	if strings.Contains(r.text(testKey(e.Package, "")), "\t(cached)") {
		r.printf("ok   %s (cached, not counted)\n", e.Package)
		r.printResults(e.Package)
		maps.DeleteFunc(r.ended, func(key, _ string) bool { return strings.HasPrefix(key, testKey(e.Package, "")) })
		return
	}
	word := "ok"
	if e.Action == "fail" {
		word = "FAIL"
		if crashed := r.printUnfinished(e.Package); crashed || !r.failedBelow[e.Package] {
			r.end(testKey(e.Package, ""), "fail")
		}
	}
	r.printf("%-4s %s (%.1fs)\n", word, e.Package, e.Elapsed)
	r.printResults(e.Package)
}

// printResults prints the failed tests of a package, and each reason for skipping tests once. It
// names every test that lacks outside data, because no other suite runs it.
func (r *report) printResults(pkg string) {
	skipped := map[string][]string{}
	for _, key := range r.order {
		switch action := r.ended[key]; {
		case !strings.HasPrefix(key, testKey(pkg, "")):
		case action == "fail":
			r.printf("\n--- failed: %s\n%s\n", key, r.text(key))
		case action == "skip" && !r.parents[key]:
			reason := skipReason(r.text(key))
			skipped[reason] = append(skipped[reason], key)
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(skipped)) {
		if strings.HasPrefix(reason, testneed.OutsideData) {
			for _, test := range skipped[reason] {
				r.printf("skipped: %s: %s\n", test, reason)
			}
			continue
		}
		tests := skipped[reason][0]
		if more := len(skipped[reason]) - 1; more > 0 {
			tests += fmt.Sprintf(" and %d more", more)
		}
		r.printf("skipped: %s: %s\n", tests, reason)
	}
}

// printUnfinished prints the output of tests that have not ended, and reports whether there are any.
func (r *report) printUnfinished(pkg string) (found bool) {
	for _, key := range slices.Sorted(maps.Keys(r.output)) {
		if strings.HasPrefix(key, testKey(pkg, "")) && key != testKey(pkg, "") && r.ended[key] == "" {
			found = true
			for line := range strings.Lines(r.text(key)) {
				// Hundreds of tests may have done nothing but pause.
				if !strings.HasPrefix(line, "=== RUN") && !strings.HasPrefix(line, "=== PAUSE") {
					r.printf("%s", line)
				}
			}
		}
	}
	return found
}

// printSlowest prints the ten slowest tests without subtests, as far as they took a second.
func (r *report) printSlowest() {
	keys := slices.DeleteFunc(slices.Sorted(maps.Keys(r.ended)), func(key string) bool { return r.parents[key] || r.seconds[key] < 1 })
	slices.SortStableFunc(keys, func(a, b string) int { return cmp.Compare(r.seconds[b], r.seconds[a]) })
	for _, key := range keys[:min(len(keys), 10)] {
		pkg, test, _ := strings.Cut(key, " ")
		r.printf("slow: %3.0fs %s %s\n", r.seconds[key], path.Base(pkg), test)
	}
}

// total counts the finished tests. It counts failed subtests instead of their parent.
func (r *report) total() total {
	var sum total
	for key, action := range r.ended {
		switch {
		case action == "fail":
			if !r.failedBelow[key] {
				sum.failed++
			}
		case r.parents[key]:
		case action == "pass":
			sum.passed++
		case action == "skip":
			sum.skipped++
		}
	}
	return sum
}

func (r *report) text(key string) string {
	if b := r.output[key]; b != nil {
		return b.String()
	}
	return ""
}

func (r *report) printf(format string, args ...any) {
	_, _ = fmt.Fprintf(r.out, format, args...)
}

// skipReason returns the reason that a skipped test has printed.
func skipReason(output string) string {
	reason := "no reason given"
	for line := range strings.Lines(output) {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "===") || strings.HasPrefix(line, "---") {
			continue
		}
		if _, after, ok := strings.Cut(line, ".go:"); ok {
			if _, text, ok := strings.Cut(after, ": "); ok {
				line = text
			}
		}
		reason = line
	}
	return reason
}
