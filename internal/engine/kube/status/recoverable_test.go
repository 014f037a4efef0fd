package status

import (
	"fmt"
	"strings"
	"testing"
)

func TestAWaitToleratesOnlyTheFailureFromBeforeIt(t *testing.T) {
	manifest := func(apiVersion, kind string, generation int, status string) string {
		return fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: a, uid: first, generation: %d}, status: {%s}}",
			apiVersion, kind, generation, status)
	}
	overdue := func(generation, observed, minute int) string {
		return manifest("apps/v1", "Deployment", generation, fmt.Sprintf("observedGeneration: %d, conditions: [{type: Progressing, "+
			"status: 'False', reason: ProgressDeadlineExceeded, lastUpdateTime: '2026-01-01T00:%02d:00Z'}]", observed, minute))
	}
	stalled := func(generation, minute int) string {
		return manifest("x.example/v1", "Widget", generation, fmt.Sprintf("observedGeneration: %d, conditions: [{type: Stalled, "+
			"status: 'True', lastTransitionTime: '2026-01-01T00:%02d:00Z'}]", generation, minute))
	}
	phase := func(word string) string { return manifest("x.example/v1", "Widget", 1, "phase: "+word) }
	job := manifest("batch/v1", "Job", 1, "conditions: [{type: Failed, status: 'True'}]")
	pod, settings := manifest("v1", "Pod", 1, "phase: Rejected"), manifest("v1", "ConfigMap", 1, "")
	hints := Hints{FailedWhen: "object.kind == 'ConfigMap' || object.status.phase == 'Rejected'"}
	for name, c := range map[string]struct {
		// The first state is that before the wait.
		states []string
		want   State
	}{
		"the same deadline":              {[]string{overdue(1, 1, 0), overdue(1, 1, 0)}, InProgress},
		"a generation without a rollout": {[]string{overdue(1, 1, 0), overdue(2, 1, 0), overdue(2, 2, 0)}, InProgress},
		"the next deadline":              {[]string{overdue(1, 1, 0), overdue(1, 1, 10)}, Failed},
		"still stalled":                  {[]string{stalled(1, 0), stalled(1, 0)}, InProgress},
		"stalled again":                  {[]string{stalled(1, 0), stalled(1, 1)}, Failed},
		"the correction stalls":          {[]string{stalled(1, 0), stalled(2, 0)}, Failed},
		"still rejected":                 {[]string{phase("Rejected"), phase("Rejected")}, InProgress},
		"rejected during the wait":       {[]string{phase("Pending"), phase("Rejected")}, Failed},
		"rejected after another attempt": {[]string{phase("Rejected"), phase("Pending"), phase("Rejected")}, Failed},
		"its successor is rejected":      {[]string{phase("Rejected"), strings.Replace(phase("Rejected"), "first", "second", 1)}, Failed},
		"recovered":                      {[]string{phase("Rejected"), phase("Running")}, Ready},
		"a Job":                          {[]string{job, job}, Failed},
		"a Pod":                          {[]string{pod, pod}, Failed},
		"an object without a controller": {[]string{settings, settings}, Failed},
	} {
		earlier := RecoverableFailure(parsed(t, c.states[0]), hints)
		var got Result
		for _, state := range c.states[1:] {
			live := parsed(t, state)
			got = earlier.Tolerate(live, Of(live, hints))
		}
		if got.State != c.want {
			t.Errorf("%s: got %v, want %s", name, got, c.want)
		}
	}
}
