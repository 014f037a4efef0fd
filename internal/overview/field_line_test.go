package overview

import (
	"fmt"
	"regexp"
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
		c.Entries[key] = ParseEntry("updated (2); restarts 1 pod")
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
		c.Entries[key] = ParseEntry("recreated (2)")
		lines := Of(c, nil)
		text := strings.Join(lines, "\n")
		ending := fmt.Sprintf(" and %d more; is recreated", keys-strings.Count(text, "data."))
		if len(lines) != 3 || indentOfTerraform+max(len(lines[1]), len(lines[2])) > 120 || !strings.HasSuffix(text, ending) {
			t.Errorf("got:\n%s", text)
		}
	}
}

func TestAListThatDoesNotFitNamesItsTopics(t *testing.T) {
	const (
		probes   = "livenessProbe: {httpGet: {path: v$}, periodSeconds: 1$}, readinessProbe: {periodSeconds: 1$}, "
		security = "securityContext: {fsGroup: 100$, runAsGroup: 100$, runAsUser: 100$}, "
		mounts   = "volumeMounts: [{name: a, mountPath: v$}]"
		sizes    = "resources: {limits: {cpu: 2$}, requests: {cpu: 1$}}, "
	)
	variables := func(prefix string, n int) string {
		var items []string
		for i := range n {
			items = append(items, fmt.Sprintf("{name: %s%d, value: v$}", prefix, i))
		}
		return "env: [" + strings.Join(items, ", ") + "], "
	}
	pod := func(container string) string { return "template: {spec: {containers: [{name: a, " + container + "}]}}" }

	for name, test := range map[string]struct{ spec, want string }{
		"a list that fits on two lines keeps its values": {
			pod(security + mounts),
			"securityContext.fsGroup 1001 -> 1000, securityContext.runAsGroup 1001 -> 1000, " +
				"securityContext.runAsUser 1001 -> 1000, volumeMounts",
		},
		"numbers push out no topic": {
			pod(probes + security + mounts),
			"livenessProbe, readinessProbe, securityContext, volumeMounts",
		},
		"replicas, versions and sizes keep their values, and come first": {
			"replicas: $, version: v1.$, " + pod(probes+sizes+security+mounts),
			"replicas 1 -> 0, version v1.1 -> v1.0, limits.cpu 21 -> 20, requests.cpu 11 -> 10, " +
				"livenessProbe, readinessProbe, securityContext, volumeMounts",
		},
		"variables keep their names": {
			pod(variables("A", 2) + probes + security + mounts),
			"env.A0, env.A1, livenessProbe, readinessProbe, securityContext, volumeMounts",
		},
		"further variables are counted": {
			pod(variables(strings.Repeat("A", 30), 9) + mounts),
			strings.ReplaceAll("env.A0, env.A1, env.A2, volumeMounts, env.A3 and 5 more", "A", strings.Repeat("A", 30)),
		},
		"variables push out no topic": {
			pod(variables(strings.Repeat("A", 40), 3) + probes + security + mounts),
			"env, livenessProbe, readinessProbe, securityContext, volumeMounts",
		},
	} {
		t.Run(name, func(t *testing.T) {
			lines := Of(edits{"Database.example.com/shop/main": "{spec: {" + test.spec + "}}"}.change(t), nil)
			got := wrappedLine.ReplaceAllString(strings.Join(lines[1:], "\n"), "")
			if diff := cmp.Diff("Changed: Database main: "+test.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAFullOverviewNamesTheTopicsOfARestart(t *testing.T) {
	all := edits{}
	for i := range 23 {
		all[fmt.Sprint(web, i)] = `{spec: {template: {spec: {
  securityContext: {fsGroup: 100$, runAsGroup: 100$, runAsUser: 100$}, volumes: [{name: v$}]}}}}`
	}
	c := all.change(t)
	for key := range all {
		c.Entries[key] = ParseEntry("updated (2); restarts 1 pod")
	}

	text := strings.Join(Of(c, nil), "\n")
	if strings.Count(text, "1 pod: securityContext, volumes") != len(all) {
		t.Errorf("got:\n%s", text)
	}
}

// wrappedLine matches the break that continues a long line.
var wrappedLine = regexp.MustCompile(`\n +` + continuation)
