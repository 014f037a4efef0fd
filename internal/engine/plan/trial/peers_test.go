package trial

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
)

func secretQuery(namespace, name string) lookup.Query {
	return lookup.Query{APIVersion: "v1", Kind: "Secret", Namespace: namespace, Name: name}
}

func TestPeersMayBring(t *testing.T) {
	exact, guessed, unknown := forecast.Effect{}, forecast.Effect{Guessed: true}, forecast.Effect{Guessed: true, Unknown: true}
	kind := []string{"monitoring.coreos.com/v1"}
	missed := func(namespace, name string) []lookup.Query { return []lookup.Query{secretQuery(namespace, name)} }
	for name, c := range map[string]struct {
		peer   forecast.Effect
		apis   []string
		missed []lookup.Query
		want   bool
	}{
		"an exact plan brings nothing that it has not announced":  {peer: exact, apis: kind, missed: missed("prod", "login")},
		"unknown values may switch on a CRD":                      {peer: guessed, apis: kind, want: true},
		"unknown values may switch on a Secret of another name":   {peer: guessed, missed: missed("prod", "login"), want: true},
		"a name that only begins like the release is another":     {peer: guessed, missed: missed("prod", "shopping"), want: true},
		"the name of the release is another in another namespace": {peer: guessed, missed: missed("staging", "shop-db"), want: true},
		"unknown values do not bring the Secret of the release":   {peer: guessed, missed: missed("prod", "shop")},
		"nor one that is named after the release":                 {peer: guessed, missed: missed("prod", "shop-db")},
		"a component without a guess may bring even that":         {peer: unknown, missed: missed("prod", "shop-db"), want: true},
	} {
		t.Run(name, func(t *testing.T) {
			tried := trial{future: &desired.Future{Effects: forecast.Effects{c.peer}}}
			tried.current.Component = component.Component{Namespace: "prod", Name: "shop"}
			if got := tried.peersMayBring(c.apis, c.missed); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

func TestMayChange(t *testing.T) {
	id := func(name string) object.ID { return object.ID{Kind: "Secret", Namespace: "prod", Name: name} }
	pc := &peerCheck{}
	pc.current.Desired.Rendered = &desired.Rendered{Wants: []*component.Want{{ID: id("own")}}, Missed: []object.ID{id("own"), id("absent")}}
	peer := forecast.Effect{Guessed: true, Unknown: true, Inventory: []object.ID{id("theirs")}}
	for name, c := range map[string]struct {
		asked string
		want  bool
	}{
		"it may add to a list":                         {asked: "", want: true},
		"it may create an object that is missing":      {asked: "absent", want: true},
		"it may update its own object":                 {asked: "theirs", want: true},
		"it leaves the object of a third party alone":  {asked: "foreign"},
		"it does not create an object of the template": {asked: "own"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := pc.mayChange(secretQuery("prod", c.asked), peer); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}
