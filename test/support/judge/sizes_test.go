package judge

import (
	"fmt"
	"strings"
	"testing"
)

func TestSizesOfAnOverview(t *testing.T) {
	const pod = "spec: {containers: [{name: a, resources: {%s}}, {name: b, resources: {limits: {memory: 64Mi}}}]}"
	id, _ := ParseID("Database.example.com/shop/main")
	for claim, isTrue := range map[string]bool{
		"limits.memory 8Gi -> 2Gi":              true,
		"limits.memory 8192Mi -> 2048Mi":        true,
		"limits.cpu 1 -> (removed)":             true,
		"requests.cpu (none) -> 0.5":            true,
		"args,\n    … limits.memory 8Gi -> 2Gi": true,
		"args,\n    … limits.memory 8Gi -> 4Gi": false,
		"limits.memory 4Gi -> 2Gi":              false,
		"limits.memory 64Mi -> 2Gi":             false,
		"limits.memory 8Gi -> (removed)":        false,
		"requests.memory 8Gi -> 2Gi":            false,
		"requests.cpu (none) -> 1":              false,
	} {
		s := story{
			changes: updated, overview: "Overview: 1 to update\nChanged: Database main: " + claim, writes: "u",
			before: fmt.Sprintf(pod, "limits: {cpu: '1', memory: 8Gi}"),
			after:  fmt.Sprintf(pod, "limits: {memory: 2Gi}, requests: {cpu: 500m}"),
		}
		output := s.output(id)
		output.WithoutFields = true
		found := strings.Join(Judge(output, s.cluster(t, id)).Findings, "\n")
		if isTrue && found != "" || !isTrue && !strings.Contains(found, "it has other sizes") {
			t.Errorf("%q is %t, but the findings are %q", claim, isTrue, found)
		}
	}
}

func TestVersionsOfAnOverview(t *testing.T) {
	claiming := func(values, finding string) story {
		return story{
			changes: updated, details: `KEY: .spec.version: "4.4" -> "7.0.28"`, writes: "u", finding: finding,
			overview: "Overview: 1 to update\nChanged: Database main: version " + values,
			before:   "spec: {version: '4.4'}", after: "spec: {version: 7.0.28}",
		}
	}
	play(t, "Database.example.com/shop/main", map[string]story{
		"it is true":  claiming("4.4 -> 7.0.28", ""),
		"it is false": claiming("4.4 -> 7.0.2", "but details does not"),
	})
}
