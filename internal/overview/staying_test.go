package overview

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestThePVCsOfAStatefulSetAreLeftInTheCluster(t *testing.T) {
	planned := Change{
		Namespace: "shop",
		Staying:   []string{"Secret/shop/login"},
		LeftPVCs:  []string{"PersistentVolumeClaim/shop/data-db-*", "PersistentVolumeClaim/shop/logs-db-*"},
	}
	want := []string{"Left in the cluster: PersistentVolumeClaim data-db-*, logs-db-*, Secret login"}
	if diff := cmp.Diff(want, planned.stayingLines()); diff != "" {
		t.Error(diff)
	}
}
