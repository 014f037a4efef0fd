package safeguard

import (
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichDeletionsTakeOthersAlong(t *testing.T) {
	for name, c := range map[string]struct {
		removal *leave.Fate
		want    bool
	}{
		"a Namespace":           {deletionOf(shop), true},
		"a CRD":                 {deletionOf(databaseCRD), true},
		"an APIService":         {deletionOf(apiService), true},
		"no Deployment":         {deletionOf(operator), false},
		"no orphaned Namespace": {orphaningOf(shop, record.Traits{}), false},
	} {
		if got := deletedRoots(removalList{c.removal}); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}

	if (cascadeRoot{id: object.ID{Kind: "Namespace"}}).isNamespace() {
		t.Error("the managed type Namespace counts as one namespace")
	}
}

func TestWhichAPIGroupsACheckLists(t *testing.T) {
	for name, c := range map[string]struct {
		root    string
		managed []string
		want    bool
	}{
		"any group for a Namespace":          {root: shop, want: true},
		"the group of an APIService":         {root: apiService, want: true},
		"not that of another APIService":     {root: "APIService.apiregistration.k8s.io/v1.example.com"},
		"that of an additional managed type": {root: databaseCRD, managed: []string{"Db.example.org"}, want: true},
	} {
		group := schema.GroupVersion{Group: "example.org", Version: "v1"}
		if got := mayHaveOccupants(group, []cascadeRoot{rootOf(c.root)}, component.ParseTypePatterns(c.managed)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenTheComponentMayHaveStoppedItsOwnAPI(t *testing.T) {
	for name, c := range map[string]struct {
		safeguard Safeguard
		want      bool
	}{
		"not before the first deletion": {Safeguard{}, false},
		"at the last check":             {Safeguard{}.ForLastCheck(), true},
		"in a repeated destroy":         {Safeguard{resumed: true}, true},
	} {
		if got := c.safeguard.mayFollowDeletions(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
