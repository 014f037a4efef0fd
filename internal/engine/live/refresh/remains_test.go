package refresh

import (
	"reflect"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatRemainsOfALostComponent(t *testing.T) {
	for name, c := range map[string]struct {
		item           record.Item
		want           remains
		isInstallation bool
	}{
		"a Deployment":                     {itemOf(web), remains{workload: true}, true},
		"a PVC":                            {itemOf(data), remains{pvc: true}, true},
		"a custom resource":                {itemOf(widget), remains{customResource: true}, true},
		"a PersistentVolume":               {itemOf("PersistentVolume/data"), remains{otherData: true}, false},
		"a PVC of others":                  {itemOf(data, ofOthers), remains{}, false},
		"a Deployment that is a hook":      {itemOf(web, asHook), remains{}, false},
		"a Job":                            {itemOf(job), remains{}, false},
		"a ConfigMap":                      {itemOf(settings), remains{}, false},
		"a cluster-scoped custom resource": {itemOf("Widget.example.com/w"), remains{}, false},
	} {
		r := refresherOf(c.item)
		err := r.findRemains(t.Context(), liveOf(testinput.Object(c.item.Key)))
		if !reflect.DeepEqual(r.remains, c.want) || r.remains.showInstallation() != c.isInstallation || err != nil {
			t.Errorf("%s: got %+v, %v", name, r.remains, err)
		}
	}
}

// The objects that are not listed would need a request.
func TestOneRemainingObjectSpeaksForOthers(t *testing.T) {
	for name, ids := range map[string][]string{
		"a PVC for other PVCs":    {data, "PersistentVolumeClaim/shop/other"},
		"a workload for all else": {web, data},
	} {
		r := refresherOf(itemOf(ids[0]), itemOf(ids[1]))
		if err := r.findRemains(t.Context(), liveOf(testinput.Object(ids[0]))); err != nil || !r.remains.showInstallation() {
			t.Errorf("%s: got %+v, %v", name, r.remains, err)
		}
	}
}

func TestWhichPVCsOutliveAWorkload(t *testing.T) {
	for name, c := range map[string]struct {
		workload record.Item
		pvcs     string
		want     remains
	}{
		"that of a replica":                  {itemOf(db, planned(hasTemplate)), "other data-db-0", remains{pvc: true}},
		"that of another template":           {itemOf(db, planned(hasTemplate)), "logs-db-0", remains{}},
		"that of another StatefulSet":        {itemOf(db, planned(hasTemplate)), "data-cache-0", remains{}},
		"one that the pods only mount":       {itemOf(web, planned(mountsData)), "data", remains{otherData: true}},
		"the state has lost the templates":   {itemOf(db, withoutJSON), "logs-db-0", remains{pvc: true}},
		"then only the name of a PVC counts": {itemOf(db, withoutJSON), "data-db-backup data-mydb-0", remains{}},
		"a Deployment has no templates":      {itemOf(web, withoutJSON), "data-web-0", remains{}},
	} {
		var got remains
		got.notePVCs(c.workload, pvcsNamed(c.pvcs))
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestWhichObjectsExistWithoutBeingShown(t *testing.T) {
	exists := liveOf(testinput.Object(widget))
	unreadable := observe.Unreadable{testinput.ID(widget).GroupKind(): testinput.ErrWebhookDown}
	for name, c := range map[string]struct {
		item             record.Item
		listed, labelled observe.LiveObjects
		unreadable       observe.Unreadable
		want             bool
	}{
		"a failed create has applied it": {item: itemOf(widget, withoutJSON), labelled: exists, want: true},
		"its kind cannot be read":        {item: itemOf(widget, withoutJSON), unreadable: unreadable, want: true},
		"it is still Helm's":             {item: itemOf(widget), listed: exists, want: true},
		"it was never created":           {item: itemOf(widget, withoutJSON)},
		"it is being deleted":            {item: itemOf(widget, withoutJSON), labelled: liveOf(testinput.Object(widget, testinput.Terminating))},
		"the state shows it":             {item: itemOf(widget), unreadable: unreadable},
	} {
		r := refresherOf(c.item)
		takingOver(r)
		r.noteUnshown(c.listed, c.labelled, c.unreadable)
		if got := r.remains.unshown[c.item.ID]; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichHooksInitializeData(t *testing.T) {
	for name, c := range map[string]struct {
		id, events string
		want       bool
	}{
		"an install Job":               {job, "post-install", true},
		"an install Pod, in capitals":  {"Pod/shop/init", "Pre-Install", true},
		"a Job that also upgrades":     {job, "pre-install,pre-upgrade", false},
		"a Job of a rollback":          {job, "pre-rollback", false},
		"a ConfigMap for installation": {settings, "pre-install", false},
	} {
		if got := isInstallTask(new(itemOf(c.id, planned(testinput.Annotation("helm.sh/hook", c.events))))); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenAComponentIsGoneOrHasSurvived(t *testing.T) {
	installed := func(r *refresher) { r.in.Prior.Private.Installed = true }
	hasPVC := func(r *refresher) { r.remains.pvc = true }
	showsRole := func(r *refresher) { r.result.StateJSON[role] = "{}" }
	hasUnshown := func(r *refresher) { r.remains.unshown = map[object.ID]bool{testinput.ID(web): true} }
	for name, c := range map[string]struct {
		under               circumstance
		isGone, hasSurvived bool
	}{
		"nothing is left":                {all(recordIsLost, installed), true, false},
		"the record is left":             {installed, false, false},
		"a ClusterRole is left":          {all(recordIsLost, showsRole), false, false},
		"an object without JSON is left": {all(recordIsLost, hasUnshown), false, false},
		"its Helm release is left":       {all(recordIsLost, takingOver), false, false},
		"its data is left":               {all(recordIsLost, showsRole, hasPVC, installed), false, true},
		"it has never been ready":        {all(recordIsLost, showsRole, hasPVC), false, false},
	} {
		r := refresherOf()
		c.under(r)
		if r.isGone() != c.isGone || r.hasSurvived() != c.hasSurvived {
			t.Errorf("%s: it is gone: %t, and has survived: %t", name, r.isGone(), r.hasSurvived())
		}
	}
}
