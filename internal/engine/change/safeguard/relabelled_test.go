package safeguard

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichObjectsMayHaveLostTheirLabel(t *testing.T) {
	purged := deletionOf(login)
	purged.Item.Phase = record.Completed
	for name, c := range map[string]struct {
		removal *leave.Fate
		live    observe.LiveObjects
		want    bool
	}{
		"one that its label does not find": {removal: deletionOf(login), want: true},
		"none that has its label": {
			removal: deletionOf(login), live: observe.LiveObjects{testinput.ID(login): testinput.Object(login)},
		},
		"none that stays anyway": {removal: orphaningOf(login, record.Traits{})},
		"none that was purged":   {removal: purged},
	} {
		if got := mayBeRelabelled(c.removal, c.live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichLabelsComeFromAnotherCluster(t *testing.T) {
	owner := component.NewOwner("new", "shop", "web")
	for name, c := range map[string]struct {
		labelled component.Owner
		want     bool
	}{
		"the same component before a restore": {component.NewOwner("old", "shop", "web"), true},
		"another component of that cluster":   {component.NewOwner("old", "shop", "other"), false},
		"the component itself":                {owner, false},
	} {
		if got := isInOtherCluster(component.LiveOwner{ID: c.labelled.ID, Hash: c.labelled.Hash}, owner); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
