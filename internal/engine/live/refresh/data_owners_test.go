package refresh

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsGetASnapshotOfTheirData(t *testing.T) {
	for name, c := range map[string]struct {
		item record.Item
		live *unstructured.Unstructured
		want string
	}{
		"a PVC":                          {itemOf(data), testinput.Object(data), "present"},
		"a PVC that is gone":             {itemOf(data), nil, "gone"},
		"a PVC of others":                {itemOf(data, ofOthers), testinput.Object(data), "present"},
		"a StatefulSet":                  {itemOf(db), testinput.Object(db), "present"},
		"a StatefulSet that is gone":     {itemOf(db), nil, "gone"},
		"a custom resource":              {itemOf(widget), testinput.Object(widget), "present"},
		"a custom resource that is gone": {itemOf(widget), nil, "none"},
		"a custom resource of others":    {itemOf(widget, ofOthers), testinput.Object(widget), "none"},
		"a Deployment":                   {itemOf(web), testinput.Object(web), "none"},
	} {
		r := refresherOf(c.item)
		err := r.noteDataOwner(t.Context(), &c.item, c.live)
		got := "none"
		if snapshot, noted := r.result.DataOwners[c.item.Key]; noted {
			got = map[bool]string{true: "gone", false: "present"}[snapshot.Gone]
		}
		if got != c.want || err != nil {
			t.Errorf("%s: got %s, %v", name, got, err)
		}
	}
}

func TestWhosePVCsCanBeLost(t *testing.T) {
	for name, c := range map[string]struct {
		id, namespace string
		rules         loss.Rules
		want          bool
	}{
		"they are deleted with the StatefulSet": {db, "other", loss.Rules{loss.WhenDeleted: loss.Delete}, true},
		"they are deleted with a replica":       {db, "other", loss.Rules{loss.WhenScaled: loss.Delete}, true},
		"they are deleted with the Namespace":   {db, "shop", nil, true},
		"the component has another Namespace":   {db, "other", nil, false},
		"a Deployment has none":                 {web, "shop", nil, false},
	} {
		r := refresherOf(itemOf("Namespace/" + c.namespace))
		if got := r.mayLosePVCs(loss.DataOwner{ID: testinput.ID(c.id), Rules: c.rules}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichUnrecordedPVCAKilledApplyHasWritten(t *testing.T) {
	for name, c := range map[string]struct {
		live *unstructured.Unstructured
		want int
	}{
		"it has our label":            {testinput.Object(data, ownLabel), 1},
		"it has the label of another": {testinput.Object(data, lostLabel), 0},
		"it has no label":             {testinput.Object(data), 0},
		"it does not exist":           {nil, 0},
	} {
		if got := refresherOf().withOwnLabel([]record.Item{itemOf(data)}, liveOf(c.live)); len(got) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhichObjectsADestroyReadsAgain(t *testing.T) {
	for id, want := range map[string]int{data: 1, db: 1, widget: 1, widgets: 0, web: 0} {
		if got := dataItems(refresherOf(itemOf(id)).in.Record); len(got) != want {
			t.Errorf("%s: got %d items", id, len(got))
		}
	}
}

func TestWhenTheNextUpdateResetsARetentionPolicyOfHelm(t *testing.T) {
	const policy = "spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain}}"
	labelled := []string{
		ownLabel,
		testinput.Annotation(object.AnnotationPrefix+"/owner-id", shop.ID),
		testinput.Annotation(object.ReleaseNameAnnotation, "shop"),
	}
	for name, c := range map[string]struct {
		manager string
		parts   []string
		under   circumstance
		want    bool
	}{
		"Helm has patched an object of the component": {"helm", nil, asUsual, false},
		"the object is being taken over":              {"helm", nil, takingOver, true},
		"a takeover has only labelled it":             {"helm", labelled, asUsual, true},
	} {
		item := itemOf(db)
		live := testinput.Object(db, append(c.parts, policy)...)
		live.SetManagedFields([]metav1.ManagedFieldsEntry{
			testinput.Applied(c.manager, `{"f:spec":{"f:persistentVolumeClaimRetentionPolicy":{"f:whenDeleted":{}}}}`),
		})
		r := refresherOf(item)
		r.in.Access.Options.AdoptedFieldManagers = []string{"helm"}
		c.under(r)
		err := r.noteDataOwner(t.Context(), &item, live)
		if got := r.result.DataOwners[db].Merged; slices.Contains(got, loss.WhenDeleted) != c.want || err != nil {
			t.Errorf("%s: it resets %v: %v", name, got, err)
		}
	}
}

func TestWhenADestroyTakesItsDataFromTheState(t *testing.T) {
	for name, c := range map[string]struct {
		id        string
		release   *record.Release
		connected *cluster.Cluster
	}{
		"the cluster is not known":       {data, nil, nil},
		"it is an imported Helm release": {data, &record.Release{}, &cluster.Cluster{}},
		"only a CRD can hold data":       {widgets, nil, &cluster.Cluster{}},
	} {
		r := refresherOf()
		r.in.Access.Cluster = c.connected // A request panics.
		prior := record.Prior{Private: record.Private{
			Release:    c.release,
			Inventory:  []record.PrivateItem{{Key: c.id, ID: c.id}},
			DataOwners: map[string]loss.Snapshot{c.id: {}},
		}}
		if diff := cmp.Diff(prior.Private.DataOwners, PresentData(t.Context(), r.in.Access, r.in.Component, prior)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
