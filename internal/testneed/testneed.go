// Package testneed decides which tests run. A test states what it needs, and is skipped with the
// reason if this run does not provide it.
package testneed

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"testing"
)

const (
	acceptanceEnv = "TF_ACC"
	briefEnv      = "COMPONENT_TEST_BRIEF"
	longEnv       = "COMPONENT_TEST_LONG"
	seedEnv       = "COMPONENT_TEST_SEED"
	strictEnv     = "COMPONENT_TEST_STRICT"
)

// Acceptance skips a test that needs a cluster or the Terraform CLI, unless TF_ACC is set. It also
// skips the test if the run selects other tiers. A test that does not call [In] runs in make testacc.
func Acceptance(tb testing.TB) {
	tb.Helper()
	if os.Getenv(acceptanceEnv) == "" {
		tb.Skip("needs a cluster or the Terraform CLI: run make testacc, or set " + acceptanceEnv)
	}
	if !isSelected(tb) {
		tb.Skip(OtherTier)
	}
}

// IsLong reports whether tests run all their cases and repetitions.
func IsLong() bool {
	return os.Getenv(longEnv) != ""
}

// Long skips a test that only belongs to the long run.
func Long(tb testing.TB) {
	tb.Helper()
	if !IsLong() {
		tb.Skip("takes long: run make test-long, or set " + longEnv)
	}
}

// isBrief reports whether the run has a time limit into which not all stories fit.
func isBrief() bool {
	return os.Getenv(briefEnv) != ""
}

// Slow skips a story, or one of its cases, in a brief run.
func Slow(tb testing.TB) {
	tb.Helper()
	if isBrief() {
		tb.Skip("is slow: run make testacc, without " + briefEnv)
	}
}

// Program returns the path of a program on the PATH. Without it, the test ends as [Missing] says.
func Program(tb testing.TB, name string) string {
	tb.Helper()
	path, err := exec.LookPath(name)
	if err != nil {
		Missing(tb, "needs the program "+name+": run make neighbours, or put it on the PATH")
	}
	return path
}

// OutsideData begins the reason for skipping a test whose data set is not in the repository.
const OutsideData = "needs the public data in"

// Missing ends a test that lacks a program or a commit. It skips the test, or fails it if
// COMPONENT_TEST_STRICT says that this machine has them all.
func Missing(tb testing.TB, reason string) {
	tb.Helper()
	if os.Getenv(strictEnv) != "" {
		tb.Fatal(reason)
	}
	tb.Skip(reason)
}

// Seeds returns the seeds of a random test. A run has the fixed ones, so that its result depends only on the code.
// A brief run has only the first. The long run adds new ones, until there are as many as long says.
// COMPONENT_TEST_SEED selects one seed instead.
func Seeds(long int, fixed ...uint64) []uint64 {
	if given, err := strconv.ParseUint(os.Getenv(seedEnv), 10, 64); err == nil {
		return []uint64{given}
	}
	seeds := slices.Clone(fixed)
	if isBrief() {
		return seeds[:min(1, len(seeds))]
	}
	for next := rand.Uint64N(1_000_000_000); IsLong() && len(seeds) < long; next++ {
		seeds = append(seeds, next)
	}
	return seeds
}
