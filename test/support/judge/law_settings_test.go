package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestSettingsReachPodsOrThePlanNamesTheirWorkload(t *testing.T) {
	const (
		stale   = "keep the former HOST of ConfigMap/shop/settings"
		envFrom = "containers: [{envFrom: [{configMapRef: {name: settings}}]}]"
		volume  = "volumes: [{name: v, configMap: {name: settings}}], "
		items   = "volumes: [{name: v, projected: {sources: [{configMap: {name: settings, items: [{key: HOST, path: etc/host}]}}]}}], "
		named   = "Not restarted for changed settings: Deployment web: the pods mount a PVC"
	)
	mount := func(fields string) string { return "containers: [{volumeMounts: [{name: v, " + fields + "}]}]" }
	variable := func(key string) string {
		return "initContainers: [{env: [{valueFrom: {configMapKeyRef: {name: settings, key: " + key + "}}}]}]"
	}

	for name, test := range map[string]struct {
		pod string
		// plan has what the plan says, besides the entry of the ConfigMap.
		plan story
		// formerEntry is that of the ConfigMap, and workload has further fields of the Deployment.
		formerEntry, workload    string
		restarts, restartsBefore bool
		finding                  string
		excused                  Exception
	}{
		"envFrom":                            {pod: envFrom, finding: stale},
		"a variable":                         {pod: variable("HOST"), finding: stale},
		"a variable with another key":        {pod: variable("OTHER")},
		"a Secret with the same name":        {pod: "containers: [{envFrom: [{secretRef: {name: settings}}]}]"},
		"a mounted folder":                   {pod: volume + mount("mountPath: /etc")},
		"a mounted file":                     {pod: volume + mount("subPath: HOST"), finding: stale},
		"another mounted file":               {pod: volume + mount("subPath: OTHER")},
		"a subPath with the folder of items": {pod: items + mount("subPath: etc"), finding: stale},
		"the pods restart":                   {pod: envFrom, restarts: true},
		"the pods restart too early":         {pod: envFrom, restarts: true, restartsBefore: true, finding: stale},
		"the overview names the workload":    {pod: envFrom, plan: story{overview: "Overview:\n" + named}},
		"the overview names another one":     {pod: envFrom, plan: story{overview: "Overview:\n" + strings.Replace(named, "web", "api", 1)}, finding: stale},
		"the overview names another change":  {pod: envFrom, plan: story{overview: "Overview:\nChanged: Deployment web: replicas"}, finding: stale},
		"only a warning names it":            {pod: envFrom, plan: story{warnings: "W: is odd\n" + named}, finding: stale},
		"a warning has the unknown overview": {pod: envFrom, plan: story{more: "+ what_changes = (known after apply)", warnings: "W: is odd\n" + named}},
		"a repair of drift":                  {pod: envFrom, formerEntry: "drifted", excused: repairRestartsNothing},
		"a workload of another component":    {pod: envFrom, workload: "metadata: {annotations: {terraform-provider-component/owner-id: x/1/shop/api}}, ", excused: otherComponentsData},
	} {
		t.Run(name, func(t *testing.T) {
			configID := ID{Kind: "ConfigMap", Namespace: "shop", Name: "settings"}
			workloadID := ID{Kind: "Deployment", Group: "apps", Namespace: "shop", Name: "web"}
			template := func(mark int) string {
				return fmt.Sprintf("%sspec: {template: {metadata: {annotations: {mark: '%d'}}, spec: {%s}}}", test.workload, mark, test.pod)
			}

			deployment := story{before: template(1), after: template(1)}
			if test.restarts {
				deployment = story{before: template(1), after: template(2), writes: "u"}
			}
			config := story{before: "data: {HOST: a, OTHER: a}", after: "data: {HOST: b, OTHER: a}", writes: "u"}
			cluster := severalObjects{config.cluster(t, configID), deployment.cluster(t, workloadID)}
			cluster[1].states.After.SetNamespace(workloadID.Namespace)
			cluster[1].states.After.SetName(workloadID.Name)
			if test.restartsBefore {
				slices.Reverse(cluster)
			}

			test.plan.changes = entryFrom(cmp.Or(test.formerEntry, "created (1)"), "updated (2): .data.HOST")
			verdict := &trial{plan: readPlan(test.plan.output(configID)), cluster: cluster}
			verdict.checkSettingsReachPods()

			found := strings.Join(verdict.Findings, "\n")
			if (found == "") != (test.finding == "") || !strings.Contains(found, test.finding) {
				t.Errorf("the findings are %q, want %q", found, test.finding)
			}
			if excused := cmp.Or(verdict.Excused...); excused != test.excused {
				t.Errorf("the exception is %q, want %q", excused, test.excused)
			}
		})
	}
}

func TestAWorkloadThatIsNamedForKeepingItsPodsMustNotRestart(t *testing.T) {
	web := ID{Kind: "Deployment", Group: "apps", Name: "web"}
	for title, want := range map[string]bool{"Not restarted": false, "May restart": true} {
		o := readOverview([]string{"Overview:", title + " for changed settings: Deployment web"})
		if got := o.restarts(web); got != want {
			t.Errorf("%q announces a restart: %t", title, got)
		}
	}
}
