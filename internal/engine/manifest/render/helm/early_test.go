package helm

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// otherProcess evaluates early, as package sandbox does. It offers its last result for any key.
type otherProcess struct {
	cache          Cache
	result         *spec.Evaluation
	started, taken int
}

// serve returns an input whose evaluations count as slow at once.
func (p *otherProcess) serve(in spec.Input, next *spec.Next) spec.Input {
	chart := in
	in.Next = next
	in.StartEarly = func(early spec.Early) {
		p.started++
		chart.Early = &early
		p.result = EvaluateEarly(&p.cache, chart, tree.New(chart.Files))
	}
	in.TakeEarly = func(key string) *spec.Evaluation {
		if p.result != nil && p.result.Key == key {
			p.taken++
		}
		return p.result
	}
	return in
}

func atNextRevision(in spec.Input) (spec.Input, *spec.Next) {
	in.Release.Revision++
	in.Release.IsInstall = false
	return in, &spec.Next{Revision: in.Release.Revision}
}

func TestWhenAnEarlyEvaluationIsTaken(t *testing.T) {
	for name, test := range map[string]struct {
		template       string
		stored         bool
		slowAfter      time.Duration
		started, taken int
	}{
		"the templates only compute":      {template: `{{ .Release.Revision }}`, started: 1, taken: 1},
		"they use a stored value":         {template: `{{ uuidv4 }}`, stored: true, started: 1, taken: 1},
		"they generate a value":           {template: `{{ uuidv4 }}`, started: 1},
		"they make a lookup":              {template: `{{ lookup "v1" "Secret" "a" "b" }}`, started: 1},
		"they fail in the next revision":  {template: `{{ if .Release.Revision }}{{ fail "no" }}{{ end }}`, started: 1},
		"the probe changes their output":  {template: `{{ toJson .Capabilities }}`, started: 1},
		"they are too fast for a process": {template: `{{ .Release.Revision }}`, slowAfter: time.Hour},
	} {
		in := inputOf(test.template)
		if test.stored {
			in.Generated = mustExecute(t, &Cache{}, in).generated(nil)
		}
		second, next := atNextRevision(in)
		next.SlowAfter = test.slowAfter

		var cache Cache
		var other otherProcess
		renderAmong(t, &cache, other.serve(in, next), nil)
		renderAmong(t, &cache, other.serve(second, nil), nil)
		if other.started != test.started || other.taken != test.taken {
			t.Errorf("%s: %d have started, and %d were taken", name, other.started, other.taken)
		}
	}
}

func TestAPanicWhileAskingForAnEarlyEvaluationIsDropped(t *testing.T) {
	in := inputOf("a")
	_, in.Next = atNextRevision(in)
	in.StartEarly = func(spec.Early) { panic("no") }
	if got := renderAmong(t, &Cache{}, in, nil); got.Output == nil {
		t.Error(got.Error)
	}
}

// planned is all that a plan learns from a chart.
type planned struct {
	First, Second rendering
	Unused        []spec.UnusedValue
	SearchFailed  bool
}

// planWith renders first, then second, and searches for the unused values of first. other may be nil.
func planWith(t *testing.T, other *otherProcess, first, second spec.Input, next *spec.Next, objects map[string]any) planned {
	search := first
	search.Helm.Examine = first.Values
	search.ForComparison = true
	if other != nil {
		first = other.serve(first, next)
		second = other.serve(second, nil)
		search = other.serve(search, nil)
	}

	var cache Cache
	p := planned{First: renderAmong(t, &cache, first, objects), Second: renderAmong(t, &cache, second, objects)}
	unused, err := UnusedValues(t.Context(), &cache, search, tree.New(search.Files))
	p.Unused = unused
	p.SearchFailed = err != nil
	return p
}

// TestEarlyEvaluationsChangeNoPlan also announces renderings that do not follow, and offers outdated results.
func TestEarlyEvaluationsChangeNoPlan(t *testing.T) {
	for _, seed := range testneed.Seeds(100, 1, 2) {
		random := rand.New(rand.NewPCG(seed, 0))
		var other otherProcess
		for _, template := range observers {
			template += "\n{{ .Release.Revision }}" + oneOf(random, "", oneOf(random, observers...))
			in := inputOf(template)
			in.Helm.Version = oneOf(random, 3, 4)
			objects := map[string]any{}
			for step := range 8 {
				changeOne(random, &in, objects)
				in.Values = map[string]any{"a": in.Values["a"], "unknown": true}
				second, next := atNextRevision(in)
				next.UnusedValues = oneOf(random, false, true)
				if random.IntN(3) == 0 {
					changeOne(random, &second, objects)
				}
				// New values are random, so both sides get them from a rendering before.
				for _, each := range []*spec.Input{&in, &second} {
					if out := renderAmong(t, &Cache{}, *each, objects).Output; out != nil {
						each.Generated = out.Generated
					}
				}

				want := planWith(t, nil, in, second, nil, objects)
				if diff := cmp.Diff(want, planWith(t, &other, in, second, next, objects)); diff != "" {
					t.Fatalf("seed %d, step %d of %s (-want +got):\n%s", seed, step, template, diff)
				}
			}
		}
		if other.taken == 0 || other.taken == other.started {
			t.Errorf("seed %d: %d of %d early evaluations were taken, want some", seed, other.taken, other.started)
		}
	}
}
