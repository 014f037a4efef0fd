package refresh

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhosePodsAreMeantToLast(t *testing.T) {
	for name, c := range map[string]struct {
		item record.Item
		want bool
	}{
		"a workload":                     {itemOf(web), true},
		"a hook of an imported release":  {itemOf(web, inPhase(record.Completed)), true},
		"one that is still to be purged": {itemOf(web, withPurgeOrder), true},
		"one that is purged":             {itemOf(web, withPurgeOrder, inPhase(record.Completed)), false},
		"one that a destroy is deleting": {itemOf(web, inPhase(record.ItemDeleting)), false},
		"one of others":                  {itemOf(web, ofOthers), false},
	} {
		if got := hasOwnPods(c.item); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichPVCsOfTheInventoryHaveBeenDeleted(t *testing.T) {
	terminating := testinput.Object(data, testinput.Terminating)
	readByName := func(id string, found *unstructured.Unstructured) circumstance {
		return func(r *refresher) { r.unlisted[testinput.ID(id)] = found }
	}
	const (
		title       = "1 PVC of component shop/shop has been deleted\n " + data
		isDeleted   = title + "   is being deleted\n " + fault.SavePVCAdvice
		doesntExist = title + "   no longer exists\n A new PVC does not get"
	)
	for name, c := range map[string]struct {
		item   record.Item
		listed *unstructured.Unstructured
		under  circumstance
		want   string
	}{
		"it exists":                          {itemOf(data), testinput.Object(data), asUsual, ""},
		"it is terminating":                  {itemOf(data), terminating, asUsual, isDeleted},
		"it is terminating without a label":  {itemOf(data), nil, readByName(data, terminating), isDeleted},
		"it is gone":                         {itemOf(data), nil, readByName(data, nil), doesntExist},
		"it has only lost its label":         {itemOf(data), nil, readByName(data, testinput.Object(data)), ""},
		"it was never applied":               {itemOf(data), nil, asUsual, ""},
		"a destroy is deleting it":           {itemOf(data, inPhase(record.ItemDeleting)), terminating, asUsual, ""},
		"a prune was about to delete it":     {itemOf(data, inPhase(record.DeletionScheduled)), nil, readByName(data, nil), ""},
		"the whole component needs a backup": {itemOf(data), nil, all(readByName(data, nil), recordIsLost), ""},
		"a ConfigMap is gone":                {itemOf(settings), nil, readByName(settings, nil), ""},
		"a workload of others mounts one":    {itemOf(web, ofOthers), testinput.Object(web, mountsData), asUsual, ""},
	} {
		r := refresherOf(c.item)
		c.under(r)
		if err := r.warnOfDeletedPVCs(t.Context(), liveOf(c.listed)); err != nil {
			t.Fatal(err)
		}
		wantWarning(t, name, r.result.Warnings, c.want)
		if len(r.result.Warnings) > 0 && len(r.result.Warnings[0].Lines) != 2 {
			t.Errorf("%s: want one PVC and one advice, got %q", name, r.result.Warnings[0].Lines)
		}
	}
}

func TestWhichMountedPVCsAreBeingDeleted(t *testing.T) {
	for name, c := range map[string]struct {
		pvcs      string
		inventory []record.Item
		want      int
	}{
		"one that the user has created": {"other data!", nil, 1},
		"one of the component":          {"data!", []record.Item{itemOf(data)}, 1},
		"one that a destroy deletes":    {"data!", []record.Item{itemOf(data, inPhase(record.ItemDeleting))}, 0},
		"only another one":              {"data other!", nil, 0},
	} {
		workload := itemOf(web, planned(mountsData))
		mount := loss.MountsIn(workload.ID, workload.Planned)[0]
		if got := refresherOf(c.inventory...).terminatingAmong(pvcsNamed(c.pvcs), workload, mount); len(got) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
