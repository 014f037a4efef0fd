package write

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichRecreationsWaitForTheFormerPods(t *testing.T) {
	const volume = "spec: {volumeClaimTemplates: [{metadata: {name: data}}]}"
	for name, c := range map[string]struct {
		change *decide.Change
		want   cluster.Propagation
	}{
		"a StatefulSet without a volume": {testchange.Of(decide.Recreate, db), cluster.Background},
		"its former pods have one":       {testchange.Of(decide.Recreate, db, testchange.Live(volume)), cluster.Foreground},
		"its new pods get one":           {testchange.Of(decide.Recreate, db, testchange.Manifest(volume)), cluster.Foreground},
	} {
		if got := propagationOf(c.change); got != c.want {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestWhenAnErrorBlamesTheGracePeriod(t *testing.T) {
	const grace = "spec: {template: {spec: {terminationGracePeriodSeconds: 600}}}"
	terminating := testinput.Object(db, grace, testinput.Terminating)
	for name, c := range map[string]struct {
		workload *unstructured.Unstructured
		timeout  time.Duration
		want     bool
	}{
		"it is longer than ready_timeout": {terminating, 5 * time.Minute, true},
		"it has long been over":           {terminating, time.Hour, false},
		"it has not begun":                {testinput.Object(db, grace), 5 * time.Minute, false},
	} {
		if got := graceAdvice(c.workload, terminating.GetDeletionTimestamp().Add(c.timeout)); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
