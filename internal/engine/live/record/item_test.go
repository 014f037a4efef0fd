package record

import (
	"encoding/json"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhoseAbsenceIsNoDrift(t *testing.T) {
	const migration, ttl = "Job.batch/shop/migrate", "spec: {ttlSecondsAfterFinished: 60}"
	for name, c := range map[string]struct {
		manifest *unstructured.Unstructured
		phase    ItemPhase
		want     bool
	}{
		"a finished Job must exist":           {testinput.Object(migration), ItemReady, false},
		"unless it has a time to live":        {testinput.Object(migration, ttl), ItemReady, true},
		"which begins only with its end":      {testinput.Object(migration, ttl), Creating, false},
		"a custom resource with such a field": {testinput.Object("Backup.example.org/shop/b", ttl), ItemReady, false},
		"a purged Job":                        {testinput.Object(migration), Completed, true},
		"one whose purge was interrupted":     {testinput.Object(migration), Completing, true},
	} {
		item := ItemOf(&component.Want{Object: c.manifest})
		item.Phase = c.phase
		if got := item.MayBeAbsent(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhetherTheUserIgnoresAutoscaledReplicas(t *testing.T) {
	replicas := []string{object.Replicas}
	for name, c := range map[string]struct {
		workload component.Want
		want     bool
	}{
		"ignore_fields has them":       {component.Want{Autoscaled: true, Ignored: replicas}, true},
		"only the autoscaler has them": {component.Want{Autoscaled: true, Ignored: replicas, NewlyIgnored: replicas}, false},
		"there is no autoscaler":       {component.Want{Ignored: replicas}, false},
	} {
		c.workload.Object = testinput.Object("Deployment.apps/shop/web")
		if got := ItemOf(&c.workload).IgnoresReplicas; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestTheManifestAsTheClusterHasGotIt(t *testing.T) {
	const planned = `{"debug":false,"env":["a","a","b"]}`
	for name, c := range map[string]struct {
		traits Traits
		want   string
	}{
		"it was sent as planned":             {Traits{}, planned},
		"a variable was sent as a string":    {Traits{Converted: Conversions{"/debug": "off"}}, `{"debug":"off","env":["a","a","b"]}`},
		"a repeated item was sent only once": {Traits{Repeated: []string{"/env/1"}}, `{"debug":false,"env":["a","b"]}`},
	} {
		sent, err := (&Item{Planned: planned, Traits: c.traits}).Sent()
		if got, _ := json.Marshal(sent); string(got) != c.want || err != nil {
			t.Errorf("%s: got %s, %v", name, got, err)
		}
	}
}

func TestASecretThatChangesWithoutANewVersion(t *testing.T) {
	applied := MaskedValue{Version: 1, Hash: "old"}
	for name, c := range map[string]struct {
		former, now MaskedValue
		want        bool
	}{
		"a write-only value changes without its revision": {applied, MaskedValue{Version: 1, Hash: "new"}, true},
		"the plan shows the change":                       {applied, MaskedValue{Version: 2, Hash: "new"}, false},
		"the value stays":                                 {applied, applied, false},
		"the new value is not known":                      {applied, MaskedValue{Version: 1}, false},
		"the former value is not known":                   {MaskedValue{Version: 1}, applied, false},
	} {
		if got := c.now.ChangedUnseen(c.former); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
