package overview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestWhichWorkloadsEndAllPods(t *testing.T) {
	const (
		db          = "StatefulSet.apps/shop/db"
		agent       = "DaemonSet.apps/shop/agent"
		restarts    = "updated (2); restarts its pods"
		ifImmutable = "updated or recreated (2)"
		recreate    = "strategy: {type: Recreate}"
		selector    = "selector: {matchLabels: {app: a}}"
		pvc         = "volumeClaimTemplates: [{metadata: {name: a}}]"
		largerPVC   = "volumeClaimTemplates: [{metadata: {name: a}, spec: {size: 2}}]"
	)
	rolling := func(replicas any, fields string) string {
		return fmt.Sprintf("replicas: %v, strategy: {rollingUpdate: {%s}}", replicas, fields)
	}
	for name, test := range map[string]struct {
		key, entry, before, after string
		want                      Restart
	}{
		"Recreate needs no count":       {web, restarts, "", recreate, RestartSure},
		"the restart is not sure":       {web, "updated (2); may restart 2 pods", "", recreate, RestartPossible},
		"no pod restarts":               {web, "updated (2)", "", recreate, RestartNone},
		"only the new strategy counts":  {web, restarts, recreate, "replicas: 1", RestartNone},
		"all pods may be unavailable":   {web, restarts, "replicas: 5", rolling(2, "maxUnavailable: 2"), RestartSure},
		"one pod stays":                 {web, restarts, "replicas: 2", rolling(3, "maxUnavailable: 2"), RestartNone},
		"a percentage is rounded down":  {web, restarts, "", rolling(1, "maxUnavailable: 99%"), RestartNone},
		"100% needs no count":           {web, restarts, "", rolling("null", "maxUnavailable: 100%"), RestartSure},
		"one pod has no surge":          {web, restarts, "", rolling(1, "maxSurge: 0%"), RestartSure},
		"two pods have no surge":        {web, restarts, "", rolling(2, "maxSurge: 0"), RestartNone},
		"the replicas are ignored":      {web, restarts, "", rolling("(ignored once created)", "maxUnavailable: 1"), RestartNone},
		"the replicas are masked":       {db, restarts, "replicas: 1", "replicas: '(sensitive, v1)'", RestartNone},
		"the replicas are absent":       {db, restarts, "", "", RestartNone},
		"a set shrinks to one pod":      {db, restarts, "replicas: 3", "replicas: 1", RestartSure},
		"a set has Recreate":            {db, restarts, "replicas: 3", "replicas: 3, updateStrategy: {type: Recreate}", RestartSure},
		"such a set stops":              {db, restarts, "replicas: 3", "replicas: 0, updateStrategy: {type: Recreate}", RestartNone},
		"such a set starts":             {db, restarts, "replicas: 0", "replicas: 3, updateStrategy: {type: Recreate}", RestartNone},
		"a set grows first":             {db, restarts, "replicas: 1", "replicas: 2", RestartNone},
		"only its successor grows":      {db, restarts, "replicas: 1, " + pvc, "replicas: 2, " + largerPVC, RestartPossible},
		"a set has maxUnavailable":      {db, restarts, "", "replicas: 2, updateStrategy: {rollingUpdate: {maxUnavailable: 2}}", RestartPossible},
		"a partition keeps a pod":       {db, restarts, "", "updateStrategy: {rollingUpdate: {maxUnavailable: 100%, partition: 1}}", RestartNone},
		"a DaemonSet rolls":             {agent, restarts, "", "updateStrategy: {rollingUpdate: {maxUnavailable: 100%}}", RestartNone},
		"a DaemonSet is recreated":      {agent, "recreated (2)", "", "", RestartSure},
		"a Job is recreated":            {"Job.batch/shop/a", ifImmutable, "", selector, RestartNone},
		"a recreated workload stops":    {web, "recreated (2)", "", "replicas: 0", RestartNone},
		"a recreated workload starts":   {web, "recreated (2)", "replicas: 0", "", RestartNone},
		"the selector changes":          {web, ifImmutable, selector, "selector: {matchLabels: {app: b}}", RestartSure},
		"it only gets an empty list":    {web, ifImmutable, selector, "selector: {matchLabels: {app: a}, matchExpressions: []}", RestartNone},
		"it gets a mask":                {web, ifImmutable, selector, "selector: '(sensitive, v1)'", RestartPossible},
		"a hook does not run":           {db, "not run (2)", "", "serviceName: a", RestartNone},
		"the Service of a set changes":  {db, ifImmutable, "", "serviceName: a", RestartSure},
		"a set gets a claim":            {db, ifImmutable, "", pvc, RestartSure},
		"its claims become ignored":     {db, ifImmutable, pvc, "volumeClaimTemplates: (ignored once created)", RestartPossible},
		"a recreated set keeps its pod": {db, ifImmutable, "replicas: 1, " + pvc, "replicas: 1, " + largerPVC, RestartNone},
	} {
		c := complete(t, update(test.key, "spec: {"+test.before+"}", "spec: {"+test.after+"}"), diff.Privacy{})
		c.Entries = EntriesSince(nil, texts{test.key: test.entry})
		if got := c.endsAllPods(test.key); got != test.want {
			t.Errorf("%s: got %d, want %d", name, got, test.want)
		}
	}
}

func TestTheDowntimeOfManyWorkloadsFitsAScreen(t *testing.T) {
	c := Change{Before: texts{}, After: texts{}, Entries: map[string]Entry{}}
	add := func(key, restart string) {
		const spec = "replicas: 1, strategy: {type: Recreate}"
		c.Before[key] = workload(parseKey(key).name+":1", spec)
		c.After[key] = workload(parseKey(key).name+":2", spec)
		c.Entries[key] = ParseEntry("updated (2); " + restart + " 1 pod")
	}
	add("StatefulSet.apps/shop/db", "restarts")
	add(web, "may restart")
	for i := range 30 {
		add(fmt.Sprintf("Deployment.apps/shop/background-worker-%02d", i), "restarts")
	}
	c = complete(t, c, diff.Privacy{})
	lines := Of(c, nil)
	if len(lines) > 25 {
		t.Errorf("the overview is too high:\n%s", strings.Join(lines, "\n"))
	}
	want := []string{
		"Downtime: StatefulSet db, Deployment background-worker-00, background-worker-01 and 28 more",
		"Downtime: possibly Deployment web",
	}
	if diff := cmp.Diff(want, lines[1:3]); diff != "" {
		t.Error(diff)
	}
	concerns := []Concern{
		{RiskDowntime, "downtime: StatefulSet db and 30 more"},
		{RiskDowntime, "downtime: possibly Deployment web"},
		{RiskNone, "background-worker-00 1 -> 2 and 31 more"},
	}
	if diff := cmp.Diff(concerns, c.Concerns()); diff != "" {
		t.Error(diff)
	}
}
