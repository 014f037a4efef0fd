package testneed

import (
	"cmp"
	"slices"
	"testing"
)

// outcome notes how a test would have ended.
type outcome struct {
	testing.TB
	word string
}

func (o *outcome) Skip(...any)  { o.word = cmp.Or(o.word, "skipped") }
func (o *outcome) Fatal(...any) { o.word = cmp.Or(o.word, "failed") }

func TestNeeds(t *testing.T) {
	absent := func(tb testing.TB) { Program(tb, "no-such-program") }
	tests := map[string]struct {
		need      func(testing.TB)
		set, want string
	}{
		"an acceptance test runs on request":      {Acceptance, acceptanceEnv, ""},
		"an acceptance test is skipped otherwise": {Acceptance, longEnv, "skipped"},
		"a long test runs on request":             {Long, longEnv, ""},
		"a strict run is not a long one":          {Long, strictEnv, "skipped"},
		"a slow story runs by default":            {Slow, acceptanceEnv, ""},
		"a brief run skips a slow story":          {Slow, briefEnv, "skipped"},
		"a missing program skips":                 {absent, acceptanceEnv, "skipped"},
		"a missing program fails a strict run":    {absent, strictEnv, "failed"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			for _, variable := range []string{acceptanceEnv, briefEnv, longEnv, strictEnv, tierEnv} {
				t.Setenv(variable, "")
			}
			t.Setenv(test.set, "1")
			got := &outcome{TB: t}
			test.need(got)
			if got.word != test.want {
				t.Errorf("got %q, want %q", got.word, test.want)
			}
		})
	}
}

// named is a test with a name of its own.
type named struct {
	outcome
	name string
}

func (n *named) Name() string { return n.name }

func TestTiers(t *testing.T) {
	tests := map[string]struct {
		own            []Tier
		selected, want string
	}{
		"without a selection every test runs":     {nil, "", ""},
		"a smoke test runs without a selection":   {[]Tier{Smoke}, "", ""},
		"a smoke test runs in its tier":           {[]Tier{CLIs, Smoke}, "smoke", ""},
		"a smoke test is not among the rest":      {[]Tier{CLIs, Smoke}, "rest", "skipped"},
		"a test without a tier is among the rest": {nil, "rest", ""},
		"a test for races is among the rest":      {[]Tier{Races}, "rest", ""},
		"a test without a tier is no smoke test":  {nil, "smoke", "skipped"},
		"a run selects several tiers":             {[]Tier{LongRaces}, "races,long-races", ""},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Setenv(acceptanceEnv, "1")
			t.Setenv(tierEnv, test.selected)
			top, sub := &named{outcome{TB: t}, name}, &named{outcome{TB: t}, name + "/subtest"}
			if test.own != nil {
				In(top, test.own...)
			}
			Acceptance(top)
			Acceptance(sub)
			if top.word != test.want || sub.word != test.want {
				t.Errorf("got %q, and %q in a subtest, want %q", top.word, sub.word, test.want)
			}
		})
	}
}

// A run of the tier would have skipped the test before it came to name the tier.
func TestTierThatIsNamedTooLateFails(t *testing.T) {
	t.Setenv(acceptanceEnv, "1")
	t.Setenv(tierEnv, "")
	got := &outcome{TB: t}
	Acceptance(got)
	In(got, Smoke)
	if got.word != "failed" {
		t.Errorf("got %q, want a failure", got.word)
	}
}

func TestSeeds(t *testing.T) {
	t.Setenv(briefEnv, "")
	t.Setenv(longEnv, "")
	t.Setenv(seedEnv, "")
	if got := Seeds(5, 1, 2); !slices.Equal(got, []uint64{1, 2}) {
		t.Errorf("a normal run has the seeds %v", got)
	}
	t.Setenv(briefEnv, "1")
	if got := Seeds(5, 1, 2); !slices.Equal(got, []uint64{1}) {
		t.Errorf("a brief run has the seeds %v", got)
	}
	t.Setenv(briefEnv, "")
	t.Setenv(longEnv, "1")
	if got := Seeds(5, 1, 2); len(got) != 5 || !slices.Equal(got[:2], []uint64{1, 2}) {
		t.Errorf("a long run has the seeds %v", got)
	}
	t.Setenv(seedEnv, "7")
	if got := Seeds(5, 1, 2); !slices.Equal(got, []uint64{7}) {
		t.Errorf("a run with a given seed has the seeds %v", got)
	}
}
