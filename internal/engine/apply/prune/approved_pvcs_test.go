package prune

import (
	"context"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichNamespacesLoseNoPVCsAhead(t *testing.T) {
	kept := removalOf("Namespace/shop", orphaned)
	kept.Item.NamedPVCs = loss.NamedLosses{{ID: testinput.ID(data)}}
	for name, namespace := range map[string]*leave.Fate{
		"one that stays":                        kept,
		"one whose PVCs the plan has not named": removalOf("Namespace/shop", deleted),
	} {
		if err := offlineRemover().DeleteApprovedPVCs(t.Context(), namespace); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestWhichFailuresToDeleteAPVCEndADestroy(t *testing.T) {
	for name, c := range map[string]struct {
		err, interruption error
		want              bool
	}{
		"the user may delete only the Namespace": {err: testinput.ErrForbidden},
		"the API server does not answer":         {err: testinput.ErrUnreachable, want: true},
		"Ctrl-C ends the request":                {err: context.Canceled, interruption: context.Canceled, want: true},
		"Ctrl-C follows its success":             {interruption: context.Canceled},
	} {
		if got := endsDeletion(testinput.Context(t, c.interruption), c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
