package cluster

import (
	"errors"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestRefusal(t *testing.T) {
	pvc := loss.DataOwner{ID: object.ID{Kind: "PersistentVolumeClaim", Namespace: "shop", Name: "data-db-1"}, UID: "1"}
	volume := loss.DataOwner{ID: object.ID{Kind: "PersistentVolume", Name: "disk"}, Released: true}
	scaled := func(replicas string) loss.Rules {
		return loss.Rules{loss.Replicas: replicas, loss.WhenScaled: loss.Delete}
	}
	database := loss.DataOwner{
		ID: object.ID{Group: "apps", Kind: "StatefulSet", Namespace: "shop", Name: "db"}, Rules: scaled("2"),
		PVCs: []loss.PVC{{Name: "data-db-0", UID: "0"}, {Name: "data-db-1", UID: "1", Ordinal: 1}},
	}
	approval := loss.NamedLosses{{ID: pvc.ID, UID: "1"}}
	for name, c := range map[string]struct {
		live  loss.DataOwner
		after loss.Rules
		named loss.NamedLosses
		// lost is empty if the request may be sent.
		lost, advice string
	}{
		"an unnamed PVC is not deleted":      {live: pvc, lost: "data-db-1", advice: "Run terraform plan again"},
		"a named PVC is deleted":             {live: pvc, named: approval},
		"a newer PVC is not the named one":   {live: pvc, named: loss.NamedLosses{{ID: pvc.ID, UID: "old"}}, lost: "data-db-1"},
		"a named Namespace covers its PVC":   {live: pvc, named: loss.NamedLosses{{ID: object.ID{Kind: "Namespace", Name: "shop"}}}},
		"a write to a PVC destroys nothing":  {live: pvc, after: loss.Rules{}},
		"fewer replicas need approval":       {live: database, after: scaled("1"), lost: "data-db-1", advice: "whenScaled to Retain"},
		"approval covers only the named PVC": {live: database, after: scaled("0"), named: approval, lost: "data-db-0", advice: "since the plan"},
		"a released volume is not reclaimed": {live: volume, after: loss.Rules{loss.ReclaimPolicy: loss.Delete}, lost: "disk", advice: "keep the volume"},
	} {
		t.Run(name, func(t *testing.T) {
			err := Refusal(c.live, c.after, c.named)
			var refusal *fault.ObjectError
			switch {
			case c.lost == "" && err == nil:
			case c.lost == "", !IsUnnamedLoss(err), !errors.As(err, &refusal):
				t.Errorf("got %v, want the loss of %q", err, c.lost)
			case !strings.Contains(refusal.Err.Error(), c.lost+", which"), !strings.Contains(refusal.Advice, c.advice):
				t.Errorf("got %q and %q, want %q and %q", refusal.Err, refusal.Advice, c.lost, c.advice)
			}
		})
	}
}
