package plan

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// announce tells the other components of the run what a component will do. It returns warnings about those that
// were planned without knowing it.
func announce(ctx context.Context, peers *session.Peers, c component.Component, a forecast.Announcement) (warnings []fault.Warning) {
	for _, watcher := range peers.Forecast.Announce(c.Identity().Key(), a) {
		if !peers.Pace.IsApplying() {
			warnings = append(warnings, watcher(ctx, a)...)
		}
	}
	return warnings
}

// announcement returns what the apply of a plan does.
func (p *Plan) announcement() forecast.Announcement {
	var written []*component.Want
	if p.Preview.Baseline.IsOffline() || p.Preview.OpenSettings {
		written = p.Preview.Desired.Rendered.Wants
	}
	for _, change := range p.Checked.Changes {
		if change.Action != decide.Keep && !change.KeepsContent() {
			written = append(written, change.Want)
		}
	}
	effect := effectOf(p.Preview.Component, written)
	for _, removal := range p.Checked.Removals {
		if !removal.Orphan && !removal.Restores {
			effect.Objects[removal.Item.ID] = nil
		}
	}
	return func(context.Context) forecast.Effect { return effect }
}

func effectOf(c component.Component, written []*component.Want) forecast.Effect {
	objects := map[object.ID]*unstructured.Unstructured{}
	for _, name := range desired.ExternalNamespaces(written) {
		namespace := &unstructured.Unstructured{}
		namespace.SetGroupVersionKind(object.NamespaceKind.WithVersion("v1"))
		namespace.SetName(name)
		objects[object.IDOf(namespace)] = namespace
	}
	for _, want := range written {
		if !want.IsTemporary() || object.BringsTypes(want.ID) {
			objects[want.ID] = want.Object
		}
	}
	return forecast.Effect{Component: c.Identity().Key(), Objects: objects}
}
