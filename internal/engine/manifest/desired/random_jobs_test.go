package desired

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichJobsRunInEachUpgrade(t *testing.T) {
	job := func(name, annotations string) string {
		return "{apiVersion: batch/v1, kind: Job, metadata: {name: 'job-" + name + "', annotations: {" + annotations + "}}}\n"
	}
	const (
		random = "{{ randAlpha 8 | lower }}"
		prefix = "terraform-provider-component/"
	)
	type policies struct{ IsRecreated, IsRepeated bool }
	for name, c := range map[string]struct {
		template string
		want     policies
	}{
		"its name is random":          {job(random, ""), policies{true, true}},
		"only an annotation is":       {job("a", "note: "+random), policies{}},
		"it has an update policy":     {job(random, prefix+"update-policy: ssa-merge"), policies{false, true}},
		"it has a reconcile policy":   {job(random, prefix+"reconcile-policy: once"), policies{true, false}},
		"a ConfigMap has such a name": {"{apiVersion: v1, kind: ConfigMap, metadata: {name: " + random + "}}", policies{}},
	} {
		has := mustBuild(t, chartWith(c.template)).Rendered.Wants[0].Policies
		got := policies{has.Update == component.UpdateRecreate, has.Reconcile == component.ReconcileOnObjectOrComponentChange}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhichRandomJobAnEarlierVersionHasRun(t *testing.T) {
	job := wantWith(aJob)
	key := []byte("key")
	ran := []record.Item{{ID: job.ID, Digest: record.StampWith(key, job.Digest)}}
	for name, c := range map[string]struct {
		rec  *record.Record
		want bool
	}{
		"it has run in this revision":  {&record.Record{Key: key, Inventory: ran}, true},
		"it has run in the former one": {&record.Record{Key: key, Inventory: ran, Revision: -1}, false},
		"it has run with the policies": {&record.Record{Key: key, Inventory: []record.Item{{ID: job.ID, Digest: "other"}}}, false},
		"it is new":                    {&record.Record{Key: key}, false},
		"the record is lost":           {nil, false},
	} {
		rendered := renderedWith(job)
		rendered.randomJobs = []object.ID{job.ID}
		if got := rendered.withRepeatedJobs(updateOf(c.rec), "prefix").Wants[0] == job; got != c.want {
			t.Errorf("%s: it stays as it is: %t", name, got)
		}
	}
}
