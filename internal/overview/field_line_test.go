package overview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// resized returns a change of four sizes and a variable in each of some Deployments.
func resized(t *testing.T, workloads int) Change {
	t.Helper()
	const manifest = `{spec: {template: {spec: {containers: [{name: a, env: [{name: JAVA_MEM, value: v$}],
  resources: {limits: {cpu: 2$00m, memory: 5$Gi}, requests: {cpu: 1$00m, memory: 3$Gi}}}]}}}}`
	all := edits{}
	for i := range workloads {
		all[fmt.Sprint(web, i)] = manifest
	}
	c := all.change(t)
	for key := range all {
		c.Entries[key] = "updated (2); restarts 1 pod"
	}
	return c
}

func TestFieldsContinueOnASecondLine(t *testing.T) {
	want := []string{
		Title,
		"Restarts: Deployment web0, 1 pod: limits.cpu 2100m -> 2000m, limits.memory 51Gi -> 50Gi,",
		"    … requests.cpu 1100m -> 1000m, requests.memory 31Gi -> 30Gi, env.JAVA_MEM",
	}
	if diff := cmp.Diff(want, Of(resized(t, 1), nil)); diff != "" {
		t.Error(diff)
	}
}

func TestASecondLinePushesOutNoOther(t *testing.T) {
	for workloads := 2; workloads <= 23; workloads++ {
		lines := Of(resized(t, workloads), nil)
		text := strings.Join(lines, "\n")
		if strings.Count(text, "Deployment") != workloads || len(lines) != min(2+2*workloads, 25) {
			t.Errorf("with %d workloads:\n%s", workloads, text)
		}
	}
}

func TestTwoLinesFitTheScreenAndCountTheRest(t *testing.T) {
	const indentOfTerraform, keys = 12, 40
	for length := range 60 {
		var data []string
		for i := range keys {
			data = append(data, fmt.Sprintf("k%s%d: v$", strings.Repeat("x", length), i))
		}
		const key = "ConfigMap/shop/settings"
		c := edits{key: "{data: {" + strings.Join(data, ", ") + "}}"}.change(t)
		c.Entries[key] = "recreated (2)"
		lines := Of(c, nil)
		text := strings.Join(lines, "\n")
		ending := fmt.Sprintf(" and %d more; is recreated", keys-strings.Count(text, "data."))
		if len(lines) != 3 || indentOfTerraform+max(len(lines[1]), len(lines[2])) > 120 || !strings.HasSuffix(text, ending) {
			t.Errorf("got:\n%s", text)
		}
	}
}
