package safeguard

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestOrphansProtectTheirCascadeRoots(t *testing.T) {
	for name, c := range map[string]struct {
		root        object.ID
		stays, want bool
	}{
		"their namespace":        {object.ID{Kind: "Namespace", Name: "n"}, false, true},
		"their type":             {object.ID{Group: crd.Kind.Group, Kind: crd.Kind.Kind, Name: "widgets.example.org"}, false, true},
		"a namespace that stays": {object.ID{Kind: "Namespace", Name: "n"}, true, false},
		"another namespace":      {object.ID{Kind: "Namespace", Name: "m"}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			orphan := record.Item{Key: "w", ID: object.ID{Group: "example.org", Kind: "Widget", Namespace: "n", Name: "w"}}
			_, got := OrphansBlockDestroyWarning("n/a", "example.com",
				leave.Fates{{Item: orphan, Action: leave.Orphan}, {Item: record.Item{ID: c.root}, Action: testchange.OrphanIf(c.stays)}})
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestTheStateAloneSaysWhichCRDAnOrphanNeeds(t *testing.T) {
	const orphan = "Gateway.example.org/n/main"
	for plural, kind := range map[string]string{"gateways": "Gateway", "widgets": "Widget"} {
		crdKey := crd.Kind.String() + "/" + plural + ".example.org"
		var prior record.Prior
		prior.Objects = map[string]string{crdKey: `{"spec": {"names": {"kind": "` + kind + `"}}}`}
		prior.Private.Inventory = []record.PrivateItem{
			{Key: crdKey, ID: crdKey},
			{Key: orphan, ID: orphan, Traits: record.Traits{DeletePolicy: component.DeleteOrphan}},
		}
		removals := leave.InDestroy(record.FromPrivate(component.Identity{}, component.Owner{}, prior).Inventory)

		if _, blocked := OrphansBlockDestroyWarning("n/a", "example.com", removals); blocked != (kind == "Gateway") {
			t.Errorf("the CRD of %s is blocked: %t", kind, blocked)
		}
	}
}

func TestWhichObjectsThatStayProtectTheirNamespace(t *testing.T) {
	purged := orphaningOf(login, record.Traits{})
	purged.Item.Phase = record.Completed
	for name, c := range map[string]struct {
		removal *leave.Fate
		want    bool
	}{
		"an orphan":                           {orphaningOf(login, record.Traits{}), true},
		"no deleted object":                   {deletionOf(login), false},
		"none that the component only awaits": {orphaningOf(login, record.Traits{OwnedByOthers: true}), false},
		"none that was purged":                {purged, false},
	} {
		if got := endangeredOrphans(removalList{c.removal, deletionOf(shop)}); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
