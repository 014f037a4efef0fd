package safeguard

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestKeptObjectsProtectTheirHosts(t *testing.T) {
	for name, c := range map[string]struct {
		host        object.ID
		stays, want bool
	}{
		"their namespace":        {object.ID{Kind: "Namespace", Name: "n"}, false, true},
		"their type":             {object.ID{Group: crd.Kind.Group, Kind: crd.Kind.Kind, Name: "widgets.example.org"}, false, true},
		"a namespace that stays": {object.ID{Kind: "Namespace", Name: "n"}, true, false},
		"another namespace":      {object.ID{Kind: "Namespace", Name: "m"}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			kept := record.Item{Key: "w", ID: object.ID{Group: "example.org", Kind: "Widget", Namespace: "n", Name: "w"}}
			_, got := KeptWithinWarning("n/a", "example.com",
				[]*record.Removal{{Item: kept, Orphan: true}, {Item: record.Item{ID: c.host}, Orphan: c.stays}})
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}
