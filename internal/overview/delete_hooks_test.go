package overview

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheOverviewNamesChangedDeleteHooks(t *testing.T) {
	const cleanup, backup, random = "Job.batch/shop/cleanup", "Job.batch/shop/backup", "Job.batch/shop/x7k2"
	c := Change{Namespace: "shop", Before: texts{}, DeleteHooks: DeleteHooks{
		Added:   []string{random, random},
		Changed: []string{cleanup, backup, cleanup},
		Removed: []string{"Secret/shop/access"},
	}}
	want := []string{Title, "Delete hooks: changed Job backup, cleanup; removed Secret access; 1 new"}
	if diff := cmp.Diff(want, Of(c, nil)); diff != "" {
		t.Error(diff)
	}
}
