package diagnosis

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichPodsNeedAnObject(t *testing.T) {
	account := object.ID{Kind: "ServiceAccount", Namespace: "a", Name: "asked"}
	for name, c := range map[string]struct {
		metadata, phase, account string
		want, wantIfUnsure       bool
	}{
		"a pending pod of a CronJob":  {"ownerReferences: [{uid: job}]", "Pending", "asked", true, true},
		"a running one":               {"ownerReferences: [{uid: job}]", "Running", "asked", true, true},
		"one that names another":      {"ownerReferences: [{uid: job}]", "Running", "other", false, false},
		"one that has succeeded":      {"ownerReferences: [{uid: job}]", "Succeeded", "asked", false, false},
		"one that has failed":         {"ownerReferences: [{uid: job}]", "Failed", "asked", false, false},
		"one that is terminating":     {"ownerReferences: [{uid: job}], deletionTimestamp: '2030-01-01T00:00:00Z'", "Running", "asked", false, false},
		"a pod of another workload":   {"ownerReferences: [{uid: other}]", "Running", "asked", false, true},
		"a pod that has no ancestors": {"ownerReferences: []", "Running", "asked", false, false},
	} {
		var pod, cron unstructured.Unstructured
		manifest := "{apiVersion: v1, kind: Pod, metadata: {namespace: a, name: p, uid: pod, " + c.metadata + "}, spec: {serviceAccountName: " +
			c.account + "}, status: {phase: " + c.phase + "}}"
		if err := yaml.Unmarshal([]byte(manifest), &pod.Object); err != nil {
			t.Fatal(err)
		}
		cron.SetUID("cron")
		family := Descendants{parents: map[types.UID][]types.UID{"job": {"cron"}}}
		family.addOwners(&pod)
		pods, ancestors := []unstructured.Unstructured{pod}, map[object.ID]*unstructured.Unstructured{{}: &cron}
		unsure := family.neededBy(pods, ancestors, map[object.ID]bool{account: true}, true)
		if c.wantIfUnsure != (len(unsure) > 0) {
			t.Errorf("%s, if its owners cannot be listed: got %v", name, unsure)
		}
		needed := family.neededBy(pods, ancestors, map[object.ID]bool{account: true}, false)
		if got := len(needed) > 0; got != c.want || got && needed[account] != "pod p" {
			t.Errorf("%s: got %v", name, needed)
		}
	}
}

func TestWhichJobsHaveEnded(t *testing.T) {
	for conditions, want := range map[string]bool{
		"":                                     false,
		"{type: Suspended, status: 'True'}":    false,
		"{type: Failed, status: 'False'}":      false,
		"{type: Failed, status: 'True'}":       true,
		"{type: Complete, status: 'True'}, {}": true,
	} {
		var job unstructured.Unstructured
		if err := yaml.Unmarshal([]byte("{status: {conditions: ["+conditions+"]}}"), &job.Object); err != nil {
			t.Fatal(err)
		}
		if got := jobHasEnded(job); got != want {
			t.Errorf("with the conditions [%s], the Job has ended: %t", conditions, got)
		}
	}
}
