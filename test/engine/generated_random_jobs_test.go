package engine_test

import (
	"strings"
	"testing"
)

// As with Helm, a Job with a generated name runs at each upgrade, and other Jobs do not.
func TestJobsWithRandomNames(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.charted("web", map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: jobs, version: 1.0.0}",
		"templates/jobs.yaml": `{{ range list "plain" (print "random-" (randAlphaNum 6 | lower)) (print "dated-" (now | date "20060102")) }}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: {{ . }}},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: job}]}}}}
{{ end }}`,
	})
	if _, err := s.execute(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	s.wantNothingToDo()
	s.component.Inputs = map[string]any{"values": map[string]any{"size": "2"}}
	r.compare("2 to run again", s.mustPlan().Preview.Planned.Summary)
	for key, change := range s.mustApply().Changes {
		if strings.HasPrefix(change, "ran again") == strings.HasSuffix(key, "/plain") {
			t.Errorf("%s: %s", key, change)
		}
	}
}
