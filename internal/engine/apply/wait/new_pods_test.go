package wait

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichPodsCountAsNewWithoutAList(t *testing.T) {
	const pod = "Pod/shop/web"
	for name, c := range map[string]struct {
		change *decide.Change
		want   int
	}{
		"a created Pod":                        {testchange.Of(decide.Create, pod, testchange.Live()), 1},
		"no updated one, whose status may lag": {testchange.Of(decide.Update, pod), 0},
		"none that cannot be decoded":          {testchange.Of(decide.Create, pod, testchange.Live("spec: text")), 0},
		"none that is gone":                    {testchange.Of(decide.Create, pod), 0},
		"none of others":                       {testchange.Of(decide.Await, pod), 0},
		"none that is only patched":            {testchange.Of(decide.Patch, pod, testchange.Patched), 0},
		"none of a custom resource": {
			testchange.Of(decide.Update, database, testchange.Live("status: {updatedReplicas: 1}")), 0,
		},
		"none before the controller has seen the spec": {testchange.Of(decide.Update, db, testchange.Live("metadata: {generation: 2}")), 0},
	} {
		if got := newPods(t.Context(), offlineWaiter().Access, targetOf(c.change)); len(got) != c.want {
			t.Errorf("%s: got %d pods", name, len(got))
		}
	}
}

func TestWhichReplicaSetHasTheNewPods(t *testing.T) {
	const controlled = "metadata: {ownerReferences: [{uid: first, controller: true}]}"
	revision := func(number string) string { return testinput.Annotation(diagnosis.RevisionAnnotation, number) }
	for name, c := range map[string]struct {
		set  []string
		want bool
	}{
		"that of the Deployment's revision": {[]string{controlled, revision("2")}, true},
		"no former one":                     {[]string{controlled, revision("1")}, false},
		"none of another Deployment":        {[]string{revision("2")}, false},
	} {
		if got := isLatestReplicaSet(testinput.Object("ReplicaSet.apps/shop/web-1", c.set...), testinput.Object(web, revision("2"))); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
