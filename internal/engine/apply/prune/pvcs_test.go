package prune

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichRefusalsDetachNoPVCs(t *testing.T) {
	unnamedLoss := cluster.Refusal(loss.DataOwner{ID: testinput.ID(data)}, nil, nil)
	for name, c := range map[string]struct {
		id      string
		refusal error
	}{
		"a webhook protects the StatefulSet": {db, testinput.ErrDenied},
		"a custom resource owns the data":    {database, unnamedLoss},
	} {
		send := func() error { return c.refusal }
		err := offlineRemover().DeleteKeepingPVCs(t.Context(), object.Type{}, testinput.Object(c.id), time.Time{}, send)
		if err == nil || !errors.Is(err, c.refusal) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestHowAWarningNamesTheKeptPVCsOfAStatefulSet(t *testing.T) {
	one := []object.ID{testinput.ID(data)}
	for name, c := range map[string]struct {
		kept     []object.ID
		detached int
		want     []string
	}{
		"all of them stay":             {one, 1, []string{"the PVCs of " + db}},
		"the plan has named the other": {one, 2, []string{data + "   of " + db}},
		"it has named all":             {nil, 2, nil},
		"there are none":               {nil, 0, nil},
	} {
		if diff := cmp.Diff(c.want, keptPVCLines(testinput.ID(db), c.kept, c.detached)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
