package judge

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// severalObjects is a cluster without defaults.
type severalObjects []oneObject

func (c severalObjects) Writes() (all Writes) {
	for _, object := range c {
		all = append(all, object.writes...)
	}
	return all
}

func (c severalObjects) Read(id ID) (States, error) {
	for _, object := range c {
		if id.is(object.id) {
			return object.states, nil
		}
	}
	return States{}, nil
}

func (c severalObjects) List(kind ID) (all []States, _ error) {
	for _, object := range c {
		if object.id.isOf(kind) && object.id.Namespace == kind.Namespace {
			all = append(all, object.states)
		}
	}
	return all, nil
}

func (severalObjects) Defaulted(lacking *unstructured.Unstructured) *unstructured.Unstructured {
	return lacking
}

// upgradedShop is what the apply of testdata/plan.txt has done. Another tool manages the key "maintenance".
func upgradedShop(t *testing.T) (cluster severalObjects) {
	t.Helper()
	workload := func(name string, tag, replicas int) string {
		return fmt.Sprintf("spec: {replicas: %d, template: {spec: {containers: [{name: %s, image: 'registry.example/%[2]s:%d'}]}}}", replicas, name, tag)
	}
	for key, s := range map[string]story{
		"Job.batch/shop/migrate":      {writes: "cd"},
		"ConfigMap/shop/legacy":       {writes: "d", before: exists},
		"ConfigMap/shop/settings":     {writes: "u", before: "data: {maintenance: open, region: eu}", after: "data: {maintenance: open, region: us}"},
		"Deployment.apps/shop/web":    {writes: "u", before: workload("web", 1, 2), after: workload("web", 2, 2)},
		"Deployment.apps/shop/worker": {writes: "u", before: workload("worker", 1, 1), after: workload("worker", 1, 3)},
	} {
		id, _ := ParseID(key)
		cluster = append(cluster, s.cluster(t, id))
	}
	return cluster
}

// recordedPlan returns a plan as it is printed, and the entries of its JSON.
func recordedPlan(t *testing.T) Output {
	t.Helper()
	printed, errPrinted := os.ReadFile("testdata/plan.txt")
	saved, errSaved := os.ReadFile("testdata/plan.json")
	if err := errors.Join(errPrinted, errSaved); err != nil {
		t.Fatal(err)
	}
	return Output{Plan: string(printed), Saved: string(saved)}
}

// edited replaces a pattern in both forms of a plan.
func (o Output) edited(pattern, replacement string) Output {
	o.Plan = regexp.MustCompile(pattern).ReplaceAllString(o.Plan, replacement)
	o.Saved = regexp.MustCompile(pattern).ReplaceAllString(o.Saved, replacement)
	return o
}

// Each case edits a plan that the provider has printed.
func TestFalsifiedPlans(t *testing.T) {
	recorded := recordedPlan(t)
	cluster := upgradedShop(t)
	if verdict := Judge(recorded, cluster); len(verdict.Findings)+len(verdict.Excused) > 0 {
		t.Fatalf("the true plan gets %+v", verdict)
	}
	const fields, hooks = `(?s)ConfigMap/shop/settings\n.*1 -> 3\n +(pre-)`, ` +Hooks:\n.*\n`
	for name, c := range map[string]struct{ pattern, replacement, finding string }{
		"a wrong new value":                {`"us"`, `"asia"`, `is "us", but details says "asia"`},
		"a wrong old value":                {`"eu"`, `"asia"`, `was "eu", but details says that it was "asia"`},
		"a line that cannot be read":       {`-> "us"`, `=> asia`, "cannot be read"},
		"no fields":                        {fields, "$1", ".spec.replicas has changed"},
		"one field less":                   {` +.data.region: .*\n`, "", ".data.region has changed"},
		"no warning that a field stays":    {`(?s)Warning: .*`, "", "details says that it is removed"},
		"an unannounced restart":           {`; restarts 2 pods|.*: restarts 2 pods\n`, "", "has restarted its pods"},
		"details lacks the restart":        {`.*: restarts 2 pods\n`, "", `details does not say "restarts 2 pods"`},
		"details lacks the deletion":       {`.*: to delete\n`, "", `details does not say "to delete"`},
		"a restart that does not happen":   {`(\.spec\.replicas)"`, `$1; restarts 1 pod"`, "worker restarts its pods, but it has not"},
		"a wrong number of pods":           {`2 pods"`, `5 pods"`, "restarts 5 pods, but they are 2"},
		"a hook that does not run":         {`(.* hook: .*/)migrate`, "$0\n${1}seed", "seed, but it has not run"},
		"an unannounced hook":              {`.* hook: .*\n|` + hooks, "", "migrate has run"},
		"the overview lacks the hook":      {hooks, "", "migrate has run"},
		"the overview lacks the deletion":  {` +Deleted: .*\n`, "", "legacy was deleted"},
		"the overview lacks the image":     {`Images:\n.*`, "Restarts: Deployment web, 2 pods", "has got the image registry.example/web:2"},
		"the overview lacks the restart":   {`; restarts 2 pods\n`, "\n", "has restarted its pods"},
		"the overview invents a restart":   {`( +)Hooks:`, "${1}Restarts: Deployment worker, 1 pod\n$0", "worker restarts its pods"},
		"the overview is too long":         {` +Deployment worker: replicas 1 -> 3\n`, strings.Repeat("${0}", 18), "has 26 lines"},
		"the overview has other pods":      {`2 pods\n`, "5 pods\n", "restarts 5 pods"},
		"the overview has another image":   {`web 1 -> 2`, "web 1 -> 7", "it has other images"},
		"the overview has another value":   {`replicas 1 -> 3`, "replicas 1 -> 2", "but details does not"},
		"a shared line has a wrong object": {`worker: replicas`, "worker, web: replicas", "Deployment.apps/shop/web, but details does not"},
		"the overview counts more updates": {`Overview: 3`, "Overview: 8", "counts 9 objects as updated or run again, but there are 4"},
		"the overview counts no deletion":  {`1 to delete, `, "", "counts 0 objects as deleted, but there are 1"},
		"an update is called a create":     {`"updated \(2\): \.spec\.replicas"`, `"created (2)"`, "counts 0 objects as created"},
	} {
		t.Run(name, func(t *testing.T) {
			falsified := recorded.edited(c.pattern, c.replacement)
			if found := strings.Join(Judge(falsified, cluster).Findings, "\n"); !strings.Contains(found, c.finding) {
				t.Errorf("the findings are %q, want %q:\n%s", found, c.finding, falsified.Plan)
			}
		})
	}
	brief := recorded.edited(fields, "$1")
	brief.WithoutFields = true
	if findings := Judge(brief, cluster).Findings; len(findings) > 0 {
		t.Errorf(`with plan_details = "overview", the findings are %q`, findings)
	}
}

// In each case, the apply of a recorded plan touches one more object.
func TestFalsifiedApplies(t *testing.T) {
	recorded := recordedPlan(t)
	const claim = "PersistentVolumeClaim/shop/data"
	pruning := recorded.
		edited(`"ConfigMap/shop/legacy"`, `"`+claim+`": "created (1)", $0`).
		edited(`( +)ConfigMap/shop/legacy: to delete`, "$0\n${1}"+claim+": to delete").
		edited("1 to delete", "2 to delete").
		edited("Deleted: ", "Deleted: PersistentVolumeClaim data, ")
	saved := pruning.edited("Deleted: ", "Data deleted: PersistentVolumeClaim data\n            Deleted: ").Plan
	warning := "\nWarning: 1 object of component shop/web will be deleted with its data\n\n " + claim
	lost := story{writes: "d", before: "spec: {volumeName: disk}"}
	for name, c := range map[string]struct {
		plan  Output
		key   string
		story story
		want  string
	}{
		"a create is hidden": {
			recorded, "Service/shop/web", story{writes: "c", after: exists}, "Service/shop/web was created, but the plan does not say so",
		},
		"a bound PVC has no warning":  {pruning, claim, lost, claim + " was deleted, but no warning of the plan names its data"},
		"a bound PVC has its warning": {Output{Plan: saved + warning, Saved: pruning.Saved}, claim, lost, ""},
		"it has only its warning": {
			Output{Plan: "component.web: Refreshing state...\n" + pruning.Plan + warning, Saved: pruning.Saved},
			claim, lost, "only a warning says that " + claim + " is deleted with its data",
		},
	} {
		id, _ := ParseID(c.key)
		cluster := append(upgradedShop(t), c.story.cluster(t, id))
		if got := strings.Join(Judge(c.plan, cluster).Findings, "\n"); got != c.want {
			t.Errorf("%s: the findings are %q, want %q", name, got, c.want)
		}
	}
}
