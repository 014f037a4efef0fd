package testneed

import (
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

// A Tier is a group of acceptance tests that a suite of scripts/test runs on its own.
type Tier string

const (
	// Smoke tests run in make test. They must pass on every supported version of Kubernetes.
	Smoke Tier = "smoke"
	// CLIs tests also run with each kind of Terraform and OpenTofu.
	CLIs Tier = "clis"
	// Versions tests also run with the oldest and the newest supported programs.
	Versions Tier = "versions"
	// Races tests also run with the race detector.
	Races Tier = "races"
	// LongRaces tests also run with the race detector, but only in make test-long.
	LongRaces Tier = "long-races"

	// rest selects all tests that are not in Smoke.
	rest Tier = "rest"
)

// tierEnv selects tiers, separated by commas. Without it, all acceptance tests run.
const tierEnv = "COMPONENT_TEST_TIER"

// OtherTier is the reason for skipping a test that the selected tiers do not contain.
const OtherTier = "is in another tier"

// tiers maps the names of top-level tests to their tiers. A test without tiers gets its entry when
// it first calls [Acceptance].
var tiers sync.Map

// In puts an acceptance test and its subtests into tiers, and then calls [Acceptance]. It must be the
// first call of a top-level test.
func In(tb testing.TB, own ...Tier) {
	tb.Helper()
	// If Acceptance or another call of In came first, the test already has an entry with other tiers.
	known, _ := tiers.LoadOrStore(topLevel(tb), own)
	if tb.Name() != topLevel(tb) || !slices.Equal(known.([]Tier), own) {
		tb.Fatal("testneed.In must be the first call of a top-level test")
	}
	Acceptance(tb)
}

// isSelected reports whether this run wants the acceptance test.
func isSelected(tb testing.TB) bool {
	// Store the empty entry, so that a later call of In fails.
	known, _ := tiers.LoadOrStore(topLevel(tb), []Tier(nil))
	own := known.([]Tier)

	for name := range strings.SplitSeq(os.Getenv(tierEnv), ",") {
		tier := Tier(name)
		selectsAll := tier == ""
		inRest := tier == rest && !slices.Contains(own, Smoke)
		if selectsAll || slices.Contains(own, tier) || inRest {
			return true
		}
	}
	return false
}

// topLevel returns the name of a test without those of its subtests.
func topLevel(tb testing.TB) string {
	name, _, _ := strings.Cut(tb.Name(), "/")
	return name
}
