package overview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

// edits are manifests by key. In each, $ changes from 1 to 0.
type edits map[string]string

func (e edits) change(t *testing.T) Change {
	t.Helper()
	c := Change{Before: texts{}, After: texts{}, Entries: map[string]Entry{}}
	for key, manifest := range e {
		c.Before[key] = strings.ReplaceAll(manifest, "$", "1")
		c.After[key] = strings.ReplaceAll(manifest, "$", "0")
	}
	return complete(t, c, diff.Privacy{})
}

const (
	scaledDown = "{spec: {replicas: $}}"
	newVersion = "{metadata: {labels: {helm.sh/chart: v$}}}"
)

func TestManyObjectsNameTheirFields(t *testing.T) {
	const newTeam = "{metadata: {labels: {team: t$}}}"
	c := edits{
		"ConfigMap/shop/vars": "{data: {a: v$}}", "CronJob.batch/shop/report": newTeam, "Secret/shop/a": newTeam, "Service/shop/a": newTeam,
		web: scaledDown, web + "2": scaledDown, web + "3": "{spec: {replicas: 1$}}",
		"PersistentVolumeClaim/shop/data": "{metadata: {labels: {team: t$}}, spec: {resources: {requests: {storage: 2$Gi}}}}",
		"PersistentVolumeClaim/shop/logs": newTeam,
		"StatefulSet.apps/shop/db":        "{metadata: {labels: {" + strings.Repeat("a", 60) + ": v$}}, spec: {minReadySeconds: $, replicas: $}}",
	}.change(t)
	const want = `Overview:
Changed:
  PersistentVolumeClaim data: requests.storage 21Gi -> 20Gi, labels.team
  Deployment web, web2: replicas 1 -> 0
  Deployment web3: replicas 11 -> 10
  StatefulSet db: replicas 1 -> 0, minReadySeconds 1 -> 0,
      … labels.aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  CronJob report: labels.team
  ConfigMap vars: data.a
  PersistentVolumeClaim logs, Secret a, Service a: labels.team`
	if diff := cmp.Diff(want, strings.Join(Of(c, nil), "\n")); diff != "" {
		t.Error(diff)
	}
}

func TestManyNamesLeaveRoomForTheirFields(t *testing.T) {
	all := edits{}
	for i := range 200 {
		all[fmt.Sprint(web, i)] = "{spec: {replicas: $, strategy: {type: v$}}}"
	}
	if got := Of(all.change(t), nil); heightOf(got) != 2 || !strings.HasSuffix(got[1], " more: replicas 1 -> 0, strategy") {
		t.Errorf("got %q", got)
	}
}

func TestChangedFieldsCrowdOutNothing(t *testing.T) {
	overviewOf := func(workloads, pairs int) []string {
		all := edits{web: scaledDown, "Service/shop/a": newVersion, role: "{rules: [{apiGroups: [''], resources: [r$], verbs: [get]}]}"}
		entries := texts{}
		for i := range workloads {
			key := fmt.Sprint(web, i)
			all[key] = []string{workload(fmt.Sprint("image", i, ":$")), "{spec: {template: {spec: {priority: $}}}}"}[i%2]
			entries[key] = "updated (2); restarts 1 pod"
		}
		for i := range 2 * pairs {
			all[fmt.Sprint("ConfigMap/shop/a", i)] = fmt.Sprintf("{data: {key%d: v$}}", i/2)
		}
		c := all.change(t)
		c.Entries = EntriesSince(nil, entries)
		c.Deleted = []string{"Secret/shop/old"}
		return Of(c, Order{"wave 1 of 2: Role app", "wave 2 of 2: Deployment web"})
	}
	isOfChanged := func(line string) bool { return strings.HasPrefix(line, "Other changes:") }
	for workloads := range 30 {
		alone := overviewOf(workloads, 0)
		crowded := overviewOf(workloads, 40)
		start := slices.IndexFunc(crowded, isOfChanged)
		end := slices.Index(crowded, "Only new version labels: 1 object")
		if diff := cmp.Diff(slices.DeleteFunc(alone, isOfChanged), slices.Concat(crowded[:start], crowded[end:])); diff != "" {
			t.Errorf("beside %d workloads: %s", workloads, diff)
		}
		changed := strings.Join(crowded[start:end], "\n")
		rest := fmt.Sprintf(" and %d more", 80-2*strings.Count(changed, "ConfigMap"))
		if len(crowded) > maxLines || !strings.Contains(changed, "Deployment web: replicas 1 -> 0") || !strings.HasSuffix(changed, rest) {
			t.Errorf("beside %d workloads:\n%s", workloads, strings.Join(crowded, "\n"))
		}
	}
}

func TestHooksFollowTheChange(t *testing.T) {
	overviewOf := func(all edits) []string {
		c := all.change(t)
		c.Hooks = []Hook{{Event: "pre-upgrade", Key: "Job.batch/shop/migrate"}}
		c.DeleteHooks.Changed = []string{"Job.batch/shop/cleanup"}
		return Of(c, nil)
	}
	all := edits{web: "{spec: {replicas: $}}"}
	want := []string{
		"Changed: Deployment web: replicas 1 -> 0", "Hooks:", "  pre-upgrade: Job migrate", "Delete hooks: changed Job cleanup",
	}
	if diff := cmp.Diff(want, overviewOf(all)[1:]); diff != "" {
		t.Error(diff)
	}

	for i := range 40 {
		all[fmt.Sprint(web, i)] = workload(fmt.Sprint("image", i, ":$"))
		all[fmt.Sprint("ConfigMap/shop/a", i)] = fmt.Sprintf("{data: {key%d: v$}}", i)
	}
	full := overviewOf(all)
	if len(full) != maxLines || !slices.Equal(full[maxLines-3:], want[1:]) {
		t.Errorf("a full overview lacks its hooks:\n%s", strings.Join(full, "\n"))
	}
}

func TestWrappedFieldsStayWithinTheHeight(t *testing.T) {
	long := strings.Repeat("a", 200)
	all := edits{}
	for i := range 20 {
		all[fmt.Sprint("ConfigMap/shop/", long, i)] = fmt.Sprintf("{data: {%s%d: v$}}", long, i)
	}
	if got := heightOf(Of(all.change(t), nil)); got != maxLines {
		t.Errorf("got %d lines, want %d", got, maxLines)
	}
	for i := range 30 {
		all[fmt.Sprint(web, i)] = workload(fmt.Sprint(long, i, "-$:1"))
	}
	if got := heightOf(Of(all.change(t), nil)); got > maxLines || got < maxLines-1 {
		t.Errorf("with long images, got %d lines", got)
	}
}

func TestWhatRunsAgainHasMoreThanNewLabels(t *testing.T) {
	const (
		job        = "Job.batch/shop/migrate"
		onlyLabels = "Only new version labels: 1 object"
	)
	for name, test := range map[string]struct {
		edits edits
		verb  Verb
		hooks []Hook
		want  string
	}{
		"a Job is updated in place": {edits{job: newVersion}, Updated, nil, onlyLabels},
		"an expired Job runs again": {edits{job: newVersion}, RanAgain, nil, "Changed: Job migrate: version labels; runs again"},
		"two Jobs share a line": {
			edits{job: newVersion, job + "2": newVersion}, RanAgain, nil, "Changed: Job migrate, migrate2: version labels; each runs again",
		},
		"another field is the cause": {edits{job: "{spec: {backoffLimit: $}}"}, RanAgain, nil, "Changed: Job migrate: backoffLimit 1 -> 0; runs again"},
		"an image has its own line":  {edits{job: workload("a:$")}, RanAgain, nil, "Images: Job migrate: a 1 -> 0; runs again"},
		"so has a hook":              {edits{job: newVersion}, RanAgain, []Hook{{Event: "pre-upgrade", Key: job}}, "Hooks: pre-upgrade: Job migrate"},
		"a Job's labels can change":  {edits{job: newVersion}, UpdatedOrRecreated, nil, onlyLabels},
		"those of its pods cannot": {
			edits{job: "{spec: {template: " + newVersion + "}}"}, UpdatedOrRecreated, nil, "Changed: Job migrate: version labels; may run again",
		},
		"a Service is recreated": {edits{"Service/shop/a": newVersion}, Recreated, nil, "Changed: Service a: version labels; is recreated"},
	} {
		t.Run(name, func(t *testing.T) {
			c := test.edits.change(t)
			c.Hooks = test.hooks
			for key := range test.edits {
				c.Entries[key] = Entry{Verb: test.verb, Apply: 2}
			}
			if diff := cmp.Diff([]string{Title, test.want}, Of(c, nil)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
