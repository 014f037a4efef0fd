package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichRemovalsDeleteAnAutoscaler(t *testing.T) {
	autoscaler := record.Item{ID: testinput.ID("HorizontalPodAutoscaler.autoscaling/shop/web")}
	for name, c := range map[string]struct {
		removal leave.Fate
		want    bool
	}{
		"a pruned one":       {leave.Fate{Item: autoscaler}, true},
		"no orphaned one":    {leave.Fate{Item: autoscaler, Action: leave.Orphan}, false},
		"no pruned workload": {leave.Fate{Item: record.Item{ID: testinput.ID(web)}}, false},
	} {
		if got := offlineRunner(updateOf()).deletesAutoscaler(&c.removal); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenAWorkloadGetsItsReplicasBackFromItsAutoscaler(t *testing.T) {
	const never, twice, afterPrune = "never", "in its wave, and after the prune", "only after the prune"
	const deletesPVCs = "spec: {persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}"
	two := testchange.Manifest(twoReplicas, deletesPVCs)
	five := testchange.Live("spec: {replicas: 5}")
	for name, c := range map[string]struct {
		change          *decide.Change
		keepsAutoscaler bool
		want            string
	}{
		"a StatefulSet with whenScaled: Delete": {change: testchange.Of(decide.Update, db, two, five), want: afterPrune},
		"it loses no autoscaler":                {testchange.Of(decide.Update, db, two, five), true, never},
		"its manifest has no replicas": {
			change: testchange.Of(decide.Update, db, testchange.Manifest(deletesPVCs), five), want: never,
		},
		"it retains its PVCs": {
			change: testchange.Of(decide.Update, db, testchange.Manifest(twoReplicas), five), want: twice,
		},
		"it is new":                     {change: testchange.Of(decide.Create, db, two), want: twice},
		"it has these replicas already": {change: testchange.Of(decide.Update, db, two, testchange.Live(twoReplicas)), want: twice},
		"it is scaled from zero": {
			change: testchange.Of(decide.Update, db, two, testchange.Live("spec: {replicas: 0}")), want: twice,
		},
		"it is scaled to zero": {
			change: testchange.Of(decide.Update, db, testchange.Manifest("spec: {replicas: 0}", deletesPVCs), five), want: twice,
		},
		"a custom resource has such a field": {change: testchange.Of(decide.Update, database, two, five), want: twice},
	} {
		r := offlineRunner(updateOf()).rollout
		if !c.keepsAutoscaler {
			r.scaleTargets.Insert(c.change.ID)
		}

		got := never
		if r.scalesAfterPrune(c.change) {
			got = afterPrune
		} else if _, isDue := r.replicasAfterPrune(c.change); isDue {
			got = twice
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
