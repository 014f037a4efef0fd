package loss

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

var (
	setID    = object.ID{Group: "apps", Kind: "StatefulSet", Namespace: "shop", Name: "db"}
	pvcID    = object.ID{Kind: "PersistentVolumeClaim", Namespace: "shop", Name: "data"}
	ownerID  = object.ID{Group: "example.org", Kind: "Database", Namespace: "shop", Name: "orders"}
	volumeID = object.ID{Kind: "PersistentVolume", Name: "disk"}
)

// set returns a StatefulSet with four PVCs. change may describe the last one.
func set(rules Rules, change func(*PVC)) DataOwner {
	dataOwner := DataOwner{ID: setID, UID: "set", Rules: rules}
	for ordinal := range 4 {
		dataOwner.PVCs = append(dataOwner.PVCs, PVC{Name: strconv.Itoa(ordinal), Ordinal: ordinal})
	}
	if change != nil {
		change(&dataOwner.PVCs[3])
	}
	return dataOwner
}

func names(lost []Data) string {
	var all []string
	for _, data := range lost {
		all = append(all, data.ID.Name)
	}
	return strings.Join(all, " ")
}

func TestOf(t *testing.T) {
	three, scaling := Rules{Replicas: "3"}, Rules{Replicas: "3", WhenScaled: Delete}
	owned, surplus := func(c *PVC) { c.Owned = true }, func(c *PVC) { c.Surplus = true }
	for name, test := range map[string]struct {
		live  DataOwner
		after Rules
		want  string
	}{
		"a PVC is deleted":                        {DataOwner{ID: pvcID}, nil, "data"},
		"a PVC is written":                        {DataOwner{ID: pvcID}, Rules{}, ""},
		"a PVC is being deleted already":          {DataOwner{ID: pvcID, Gone: true}, nil, ""},
		"a PVC was never bound":                   {DataOwner{ID: pvcID, Unbound: true}, nil, ""},
		"a custom resource is deleted":            {DataOwner{ID: ownerID, PVCs: []PVC{{Name: "a"}, {Name: "b"}}}, nil, "a b"},
		"a custom resource is written":            {DataOwner{ID: ownerID, PVCs: []PVC{{Name: "a"}}}, Rules{Replicas: "0", WhenScaled: Delete}, ""},
		"a custom resource owns no PVC":           {DataOwner{ID: ownerID}, nil, ""},
		"a ConfigMap is deleted":                  {DataOwner{ID: object.ID{Kind: "ConfigMap", Name: "x"}}, nil, ""},
		"a StatefulSet retains its PVCs":          {set(scaling, nil), nil, ""},
		"a StatefulSet takes its PVCs with it":    {set(Rules{Replicas: "3", WhenDeleted: Delete}, nil), nil, "0 1 2"},
		"an owner reference outlives the policy":  {set(three, owned), nil, "3"},
		"fewer replicas retain their PVCs":        {set(scaling, nil), Rules{Replicas: "0"}, ""},
		"fewer replicas lose their PVCs":          {set(scaling, nil), Rules{Replicas: "2", WhenScaled: Delete}, "2"},
		"replicas fall back to one":               {set(scaling, nil), Rules{WhenScaled: Delete}, "1 2"},
		"the first ordinal moves":                 {set(scaling, nil), Rules{Replicas: "3", FirstOrdinal: "1", WhenScaled: Delete}, "0"},
		"the policy comes with fewer replicas":    {set(three, nil), Rules{Replicas: "2", WhenScaled: Delete}, "2"},
		"the policy comes after the pods":         {set(three, nil), scaling, ""},
		"the policy comes while a pod terminates": {set(three, surplus), scaling, "3"},
		"others have doomed the PVC":              {set(scaling, surplus), scaling, ""},
		"a released volume is reclaimed":          {DataOwner{ID: volumeID, Released: true}, Rules{ReclaimPolicy: Delete}, "disk"},
		"a released volume is recycled":           {DataOwner{ID: volumeID, Released: true}, Rules{ReclaimPolicy: "Recycle"}, "disk"},
		"a bound volume gets the policy":          {DataOwner{ID: volumeID}, Rules{ReclaimPolicy: Delete}, ""},
	} {
		if got := names(DestroyedData(test.live, test.after)); got != test.want {
			t.Errorf("%s: the request destroys %q, want %q", name, got, test.want)
		}
	}
}

func TestAWriteThatKeepsDestroysNothing(t *testing.T) {
	for _, seed := range testneed.Seeds(100, 1, 2, 3) {
		random := rand.New(rand.NewPCG(seed, 0))
		draw := func() map[string]any {
			content := map[string]any{"spec": map[string]any{"replicas": random.Int64N(5), "ordinals": map[string]any{"start": random.Int64N(2)}}}
			WhenScaled.Set(content, []string{Retain, Delete}[random.IntN(2)])
			return content
		}
		for range 100 {
			live, after := set(RulesOf(draw()), func(c *PVC) { c.Surplus = random.IntN(2) == 0 }), draw()
			if lost := DestroyedData(live, live.Rules); len(lost) > 0 {
				t.Errorf("seed %d: writing %v again destroys %s", seed, live.Rules, names(lost))
			}
			SetRetain(object.StatefulSetKind, after)
			if lost := DestroyedData(live, RulesOf(after)); len(lost) > 0 {
				t.Errorf("seed %d: changing %v to %v destroys %s", seed, live.Rules, after, names(lost))
			}
		}
	}
}

func TestCovers(t *testing.T) {
	pvc := Data{ID: pvcID, UID: "first"}
	for name, test := range map[string]struct {
		named, lost Data
		want        bool
	}{
		"the same PVC":                 {pvc, pvc, true},
		"a newer PVC of the same name": {pvc, Data{ID: pvcID, UID: "second"}, false},
		"a PVC that only has a name":   {Data{ID: pvcID}, pvc, true},
		"a PVC in the Namespace":       {Data{ID: object.ID{Kind: "Namespace", Name: "shop"}}, pvc, true},
		"a PVC in another Namespace":   {Data{ID: object.ID{Kind: "Namespace", Name: "bank"}}, pvc, false},
		"the volume of the PVC":        {pvc, Data{ID: volumeID, FormerPVC: "first"}, true},
		"the PVC of a custom resource": {Data{ID: ownerID}, Data{ID: pvcID, Owner: ownerID}, true},
		"a PVC without that owner":     {Data{ID: ownerID}, pvc, false},
		"another volume":               {Data{ID: pvcID}, Data{ID: volumeID}, false},
	} {
		if got := (NamedLosses{test.named}).Covers(test.lost); got != test.want {
			t.Errorf("%s: covered is %t", name, got)
		}
	}
}

func TestFindPVCsAndPods(t *testing.T) {
	named := func(name string, owners ...metav1.OwnerReference) metav1.PartialObjectMetadata {
		return metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Name: name, OwnerReferences: owners}}
	}
	own, former := metav1.OwnerReference{UID: "set", Controller: new(true)}, metav1.OwnerReference{UID: "former", Controller: new(true)}
	dataOwner := DataOwner{ID: setID, UID: "set", Rules: Rules{}}
	dataOwner.FindPVCs([]string{"data-db-"}, slices.Concat(
		[]metav1.PartialObjectMetadata{named("data-db-0", own), named("data-db-1"), named("data-db-2"), named("data-db-3")},
		[]metav1.PartialObjectMetadata{named("data-db-4", metav1.OwnerReference{Kind: "Pod"}), named("data-db-01"), named("data-db-copy-0")},
	))
	dataOwner.FindPods([]metav1.PartialObjectMetadata{named("db-0", own), named("db-1", own), named("db-2"), named("db-3", former)})
	want := []PVC{
		{Name: "data-db-0", Owned: true}, {Name: "data-db-1", Ordinal: 1, Surplus: true},
		{Name: "data-db-2", Ordinal: 2, Surplus: true}, {Name: "data-db-3", Ordinal: 3},
	}
	if diff := cmp.Diff(want, dataOwner.PVCs); diff != "" {
		t.Error(diff)
	}
}

func TestWithoutAListOfPodsTheStatusTellsOfSurplusOnes(t *testing.T) {
	for pods, want := range map[int64][]bool{1: {false, false, false}, 2: {false, true, true}} {
		dataOwner := DataOwner{Rules: Rules{Replicas: "1"}, PVCs: []PVC{{Ordinal: 0}, {Ordinal: 1}, {Ordinal: 2}}}
		dataOwner.AssumePods(&unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"replicas": pods}}})
		for i, pvc := range dataOwner.PVCs {
			if pvc.Surplus != want[i] {
				t.Errorf("with %d pods, the PVC of replica %d is surplus: %t", pods, i, pvc.Surplus)
			}
		}
	}
}

func TestFindOwned(t *testing.T) {
	pvc := func(name string, ref metav1.OwnerReference) metav1.PartialObjectMetadata {
		return metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "bank", Name: name, OwnerReferences: []metav1.OwnerReference{ref}}}
	}
	own := metav1.OwnerReference{APIVersion: "example.org/v2", Kind: "Database", Name: "orders", UID: "own"}
	former, other := own, own
	former.UID, other.UID, other.APIVersion = "former", "other", "example.com/v2"
	pvcs := []metav1.PartialObjectMetadata{pvc("own", own), pvc("former", former), pvc("other", other), pvc("leaving", own)}
	pvcs[3].DeletionTimestamp = &metav1.Time{}
	global := object.ID{Group: ownerID.Group, Kind: ownerID.Kind, Name: ownerID.Name}
	for name, test := range map[string]struct {
		dataOwner DataOwner
		want      []string
	}{
		"by UID":           {DataOwner{ID: global, UID: "own"}, []string{"PersistentVolumeClaim/bank/own"}},
		"by kind and name": {DataOwner{ID: global}, []string{"PersistentVolumeClaim/bank/own", "PersistentVolumeClaim/bank/former"}},
	} {
		if err := test.dataOwner.FindOwned(pvcs, owners{}.read); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(test.want, Keys(DestroyedData(test.dataOwner, nil))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
