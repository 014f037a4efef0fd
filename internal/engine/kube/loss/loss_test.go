package loss

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

var (
	setID    = object.ID{Group: "apps", Kind: "StatefulSet", Namespace: "shop", Name: "db"}
	claimID  = object.ID{Kind: "PersistentVolumeClaim", Namespace: "shop", Name: "data"}
	ownerID  = object.ID{Group: "example.org", Kind: "Database", Namespace: "shop", Name: "orders"}
	volumeID = object.ID{Kind: "PersistentVolume", Name: "disk"}
)

// set returns a StatefulSet with four claims. change may describe the last one.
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
		"a claim is deleted":                      {DataOwner{ID: claimID}, nil, "data"},
		"a claim is written":                      {DataOwner{ID: claimID}, Rules{}, ""},
		"a claim is being deleted already":        {DataOwner{ID: claimID, Gone: true}, nil, ""},
		"a claim was never bound":                 {DataOwner{ID: claimID, Unbound: true}, nil, ""},
		"a custom resource is deleted":            {DataOwner{ID: ownerID, PVCs: []PVC{{Name: "a"}, {Name: "b"}}}, nil, "a b"},
		"a custom resource is written":            {DataOwner{ID: ownerID, PVCs: []PVC{{Name: "a"}}}, Rules{Replicas: "0", WhenScaled: Delete}, ""},
		"a custom resource owns no claim":         {DataOwner{ID: ownerID}, nil, ""},
		"a ConfigMap is deleted":                  {DataOwner{ID: object.ID{Kind: "ConfigMap", Name: "x"}}, nil, ""},
		"a StatefulSet retains its claims":        {set(scaling, nil), nil, ""},
		"a StatefulSet takes its claims with it":  {set(Rules{Replicas: "3", WhenDeleted: Delete}, nil), nil, "0 1 2"},
		"an owner reference outlives the policy":  {set(three, owned), nil, "3"},
		"fewer replicas retain their claims":      {set(scaling, nil), Rules{Replicas: "0"}, ""},
		"fewer replicas lose their claims":        {set(scaling, nil), Rules{Replicas: "2", WhenScaled: Delete}, "2"},
		"replicas fall back to one":               {set(scaling, nil), Rules{WhenScaled: Delete}, "1 2"},
		"the first ordinal moves":                 {set(scaling, nil), Rules{Replicas: "3", FirstOrdinal: "1", WhenScaled: Delete}, "0"},
		"the policy comes with fewer replicas":    {set(three, nil), Rules{Replicas: "2", WhenScaled: Delete}, "2"},
		"the policy comes after the pods":         {set(three, nil), scaling, ""},
		"the policy comes while a pod terminates": {set(three, surplus), scaling, "3"},
		"others have doomed the claim":            {set(scaling, surplus), scaling, ""},
		"a released volume is reclaimed":          {DataOwner{ID: volumeID, Released: true}, Rules{ReclaimPolicy: Delete}, "disk"},
		"a released volume is recycled":           {DataOwner{ID: volumeID, Released: true}, Rules{ReclaimPolicy: "Recycle"}, "disk"},
		"a bound volume gets the policy":          {DataOwner{ID: volumeID}, Rules{ReclaimPolicy: Delete}, ""},
	} {
		if got := names(Of(test.live, test.after)); got != test.want {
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
			if lost := Of(live, live.Rules); len(lost) > 0 {
				t.Errorf("seed %d: writing %v again destroys %s", seed, live.Rules, names(lost))
			}
			Keep(object.StatefulSetKind, after)
			if lost := Of(live, RulesOf(after)); len(lost) > 0 {
				t.Errorf("seed %d: changing %v to %v destroys %s", seed, live.Rules, after, names(lost))
			}
		}
	}
}

func TestCovers(t *testing.T) {
	claim := Data{ID: claimID, UID: "first"}
	for name, test := range map[string]struct {
		named, lost Data
		want        bool
	}{
		"the same claim":                 {claim, claim, true},
		"a newer claim of the same name": {claim, Data{ID: claimID, UID: "second"}, false},
		"a claim that only has a name":   {Data{ID: claimID}, claim, true},
		"a claim in the Namespace":       {Data{ID: object.ID{Kind: "Namespace", Name: "shop"}}, claim, true},
		"a claim in another Namespace":   {Data{ID: object.ID{Kind: "Namespace", Name: "bank"}}, claim, false},
		"the volume of the claim":        {claim, Data{ID: volumeID, FormerPVC: "first"}, true},
		"the claim of a custom resource": {Data{ID: ownerID}, Data{ID: claimID, Owner: ownerID}, true},
		"a claim without that owner":     {Data{ID: ownerID}, claim, false},
		"another volume":                 {Data{ID: claimID}, Data{ID: volumeID}, false},
	} {
		if got := (NamedLosses{test.named}).Covers(test.lost); got != test.want {
			t.Errorf("%s: covered is %t", name, got)
		}
	}
}

func TestFindClaimsAndPods(t *testing.T) {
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

func TestFindOwned(t *testing.T) {
	claim := func(name string, ref metav1.OwnerReference) metav1.PartialObjectMetadata {
		return metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "bank", Name: name, OwnerReferences: []metav1.OwnerReference{ref}}}
	}
	own := metav1.OwnerReference{APIVersion: "example.org/v2", Kind: "Database", Name: "orders", UID: "own"}
	former, other := own, own
	former.UID, other.UID, other.APIVersion = "former", "other", "example.com/v2"
	claims := []metav1.PartialObjectMetadata{claim("own", own), claim("former", former), claim("other", other), claim("leaving", own)}
	claims[3].DeletionTimestamp = &metav1.Time{}
	global := object.ID{Group: ownerID.Group, Kind: ownerID.Kind, Name: ownerID.Name}
	for name, test := range map[string]struct {
		dataOwner DataOwner
		want      []string
	}{
		"by UID":           {DataOwner{ID: global, UID: "own"}, []string{"PersistentVolumeClaim/bank/own"}},
		"by kind and name": {DataOwner{ID: global}, []string{"PersistentVolumeClaim/bank/own", "PersistentVolumeClaim/bank/former"}},
	} {
		if err := test.dataOwner.FindOwned(claims, owners{}.read); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(test.want, Keys(Of(test.dataOwner, nil))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
