package main

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestMedians(t *testing.T) {
	cases := map[string]struct {
		samples []sample
		want    sample
	}{
		"each figure has its own median": {[]sample{{"a": 9, "b": 2}, {"a": 1, "b": 1}, {"a": 2, "b": 30}}, sample{"a": 2, "b": 2}},
		"an even number of runs":         {[]sample{{"a": 90}, {"a": 2}, {"a": 4}, {"a": 1}}, sample{"a": 3}},
	}
	for name, c := range cases {
		if diff := cmp.Diff(c.want, medians(c.samples)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

// Experiments take turns, and a new process measures only the runs that the file lacks.
func TestRepeatContinues(t *testing.T) {
	file, interrupted := filepath.Join(t.TempDir(), "results.json"), errors.New("interrupted")
	var order string
	counting := func(name string) experiment {
		return experiment{name, func(context.Context) (sample, error) {
			order += name
			if len(order) == 4 {
				return nil, interrupted
			}
			return sample{"position": int64(len(order))}, nil
		}}
	}
	start := func(connected *cluster) ([]sample, error) {
		stored, err := readResults(file)
		if err != nil {
			t.Fatal(err)
		}
		b := bench{runs: 3, resultsFile: file, results: stored, cluster: connected}
		return b.repeat(t.Context(), counting("a"), counting("b"))
	}
	if _, err := start(&cluster{}); !errors.Is(err, interrupted) {
		t.Fatalf("got %v, want the interrupt", err)
	}
	// The last start has nothing to measure, and needs no cluster.
	for _, connected := range []*cluster{{}, nil} {
		got, err := start(connected)
		if err != nil || order != "ababbab" {
			t.Fatalf("the experiments ran in the order %s, with the error %v", order, err)
		}
		if diff := cmp.Diff([]sample{{"position": 3}, {"position": 5}}, got); diff != "" {
			t.Error(diff)
		}
	}
}
