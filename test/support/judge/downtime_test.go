package judge

import (
	"fmt"
	"strings"
	"testing"
)

func TestDowntimeOfAnOverview(t *testing.T) {
	const (
		spec     = "spec: {replicas: 2, strategy: {%s}, template: {spec: {hostname: %s}}}"
		recreate = "type: Recreate"
		rolling  = "rollingUpdate: {maxSurge: 1, maxUnavailable: 1}"
		restarts = "Restarts: Deployment web, 2 pods: hostname"
		down     = "Downtime: Deployment web\n" + restarts
	)
	id, _ := ParseID("Deployment.apps/shop/web")
	for name, test := range map[string]struct{ strategy, lines, finding string }{
		"it is announced":              {recreate, down, ""},
		"all pods may be unavailable":  {"rollingUpdate: {maxSurge: 1, maxUnavailable: 100%}", down, ""},
		"it is omitted":                {recreate, restarts, "announces no downtime"},
		"it is false":                  {rolling, down, "has not ended all its pods"},
		"it is only possible":          {rolling, "Downtime: possibly Deployment web\n" + restarts, ""},
		"its count excuses no restart": {recreate, "Downtime: Deployment restarter and 1 more", "the plan does not say so"},
	} {
		s := story{
			changes:  entryFrom("created (1)", "updated (2): .spec.template.spec.hostname; restarts 2 pods"),
			overview: "Overview: 1 to update\n" + test.lines, writes: "u",
			before: fmt.Sprintf(spec, test.strategy, "a"), after: fmt.Sprintf(spec, test.strategy, "b"),
		}
		output := s.output(id)
		output.WithoutFields = true
		found := strings.Join(Judge(output, s.cluster(t, id)).Findings, "\n")
		if (found == "") != (test.finding == "") || !strings.Contains(found, test.finding) {
			t.Errorf("%s: the findings are %q, want %q", name, found, test.finding)
		}
	}
}

func TestDowntimeOfAStatefulSet(t *testing.T) {
	const (
		spec     = "spec: {replicas: 3, updateStrategy: {type: %s}, template: {spec: {hostname: %s}}}"
		restarts = "Restarts: StatefulSet db, 3 pods: hostname"
		down     = "Downtime: StatefulSet db\n" + restarts
	)
	id, _ := ParseID("StatefulSet.apps/shop/db")
	for name, test := range map[string]struct{ strategy, lines, finding string }{
		"it is announced": {"Recreate", down, ""},
		"it is omitted":   {"Recreate", restarts, "announces no downtime"},
		"it is false":     {"RollingUpdate", down, "has not ended all its pods"},
	} {
		s := story{
			changes:  entryFrom("created (1)", "updated (2): .spec.template.spec.hostname; restarts 3 pods"),
			overview: "Overview: 1 to update\n" + test.lines, writes: "u",
			before: fmt.Sprintf(spec, test.strategy, "a"), after: fmt.Sprintf(spec, test.strategy, "b"),
		}
		output := s.output(id)
		output.WithoutFields = true
		found := strings.Join(Judge(output, s.cluster(t, id)).Findings, "\n")
		if (found == "") != (test.finding == "") || !strings.Contains(found, test.finding) {
			t.Errorf("%s: the findings are %q, want %q", name, found, test.finding)
		}
	}
}
