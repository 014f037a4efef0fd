package safeguard

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObstaclesFailAPlan(t *testing.T) {
	blocked := scanOf(rootOf(shop), blocks, "ConfigMap/shop/theirs")
	listed := scanOf(rootOf(shop), namedLoss, "Secret/shop/tls")
	for name, c := range map[string]struct {
		scan     scanResult
		removals removalList
		changes  changeList
		want     bool
	}{
		"the run may still remove an object of others": {scan: blocked},
		"it cannot remove one that is still rendered":  {scan: blocked, changes: changeList{testchange.Of(decide.Keep, login)}, want: true},
		"nor one that the component orphans": {
			scan: blocked, removals: removalList{orphaningOf(login, record.Traits{})}, want: true,
		},
		"the owner of an awaited object may remove it": {scan: blocked, changes: changeList{testchange.Of(decide.Await, login)}},
		"the component goes on in another namespace":   {scan: blocked, changes: changeList{testchange.Of(decide.Keep, operator)}},
		"its own object is gone, and nothing blocks":   {scan: listed, removals: removalList{orphaningOf(login, record.Traits{})}},
		"an APIService is in use":                      {scan: scanOf(rootOf(apiService), blocks, database), want: true},
		"an APIService serves nothing":                 {scan: scanResult{cascadeRoot: rootOf(apiService)}},
	} {
		if got := refusesPlan([]scanResult{c.scan}, c.removals, c.changes); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichNamespacesAnApplyEmpties(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"a recreated one":               {testchange.Of(decide.Recreate, shop), true},
		"a purged one":                  {testchange.Of(decide.Keep, shop, testchange.Purged), true},
		"no updated one":                {testchange.Of(decide.Update, shop), false},
		"none that does not exist yet":  {testchange.Of(decide.Create, shop, testchange.Purged), false},
		"none that is being deleted":    {testchange.Of(decide.Recreate, shop, testchange.Live(testinput.Terminating)), false},
		"a Secret has nothing to empty": {testchange.Of(decide.Recreate, login), false},
	} {
		if got := rootsAmong(changeList{c.change}, isRecreatedOrPurged); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestAPlanOfADestroyThatLooksAtNothing(t *testing.T) {
	skipping := offlineSafeguard()
	skipping.skipSafeguards = true
	skipping.access.Cluster = &cluster.Cluster{}
	for name, g := range map[string]Safeguard{"with skip_safeguards": skipping, "without a cluster": offlineSafeguard()} {
		if got := g.PreviewDeletion(t.Context(), removalList{deletionOf(shop)}); got.Content != nil {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestUnlistedKindsBeginWithTheLikeliest(t *testing.T) {
	got := likeliestFirst([]schema.GroupKind{{Kind: "Endpoints"}, object.SecretKind, object.PVCKind})
	if diff := cmp.Diff([]string{"PersistentVolumeClaim", "Secret", "Endpoints"}, got); diff != "" {
		t.Error(diff)
	}
}
