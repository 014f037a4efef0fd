package plan

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// announce tells the other components of the run what a component will do. It returns warnings about those that
// were planned without knowing it.
func announce(ctx context.Context, peers *session.Peers, name string, a forecast.Announcement) (warnings []fault.Warning) {
	for _, watcher := range peers.Forecast.Announce(name, a) {
		if !peers.Pace.IsApplying() {
			warnings = append(warnings, watcher(ctx, a)...)
		}
	}
	return warnings
}

// AnnounceRemovals tells the other components of the run what a destroy deletes. It returns warnings about those that
// were planned without knowing it.
func AnnounceRemovals(ctx context.Context, peers *session.Peers, id component.Identity, removals []*record.Removal) []fault.Warning {
	effect := effectOf(id, nil, removals)
	return announce(ctx, peers, forecast.DestroyOf(id.Key()), func(context.Context) forecast.Effect { return effect })
}

// announcement returns what the apply of a plan does.
func (p *Plan) announcement() forecast.Announcement {
	var written []*component.Want
	if p.Preview.Baseline.IsOffline() || p.Preview.OpenSettings {
		written = p.Preview.Desired.Rendered.Wants
	}
	var former []object.Manifest
	for _, change := range p.Checked.Changes {
		if change.Action != decide.Keep && !change.KeepsContent() {
			written = append(written, change.Want)
			former = append(former, appliedCRD(change.Recorded)...)
		}
	}
	effect := effectOf(p.Preview.Component.Identity(), written, p.Checked.Removals)
	effect.FormerCRDs = append(effect.FormerCRDs, former...)
	return func(context.Context) forecast.Effect { return effect }
}

func effectOf(id component.Identity, written []*component.Want, removals []*record.Removal) forecast.Effect {
	effect := forecast.Effect{Component: id.Key(), Objects: map[object.ID]*unstructured.Unstructured{}}
	for _, name := range desired.ExternalNamespaces(written) {
		namespace := &unstructured.Unstructured{}
		namespace.SetGroupVersionKind(object.NamespaceKind.WithVersion("v1"))
		namespace.SetName(name)
		effect.Objects[object.IDOf(namespace)] = namespace
	}
	for _, want := range written {
		if !want.IsTemporary() || object.BringsTypes(want.ID) {
			effect.Objects[want.ID] = want.Object
		}
	}
	for _, removal := range removals {
		if !removal.Orphan && !removal.Restores {
			effect.Objects[removal.Item.ID] = nil
			effect.FormerCRDs = append(effect.FormerCRDs, appliedCRD(&removal.Item)...)
		}
	}
	return effect
}

// appliedCRD returns the manifest of an item, without its schemas, if the item is a CRD that was applied.
func appliedCRD(item *record.Item) []object.Manifest {
	if item == nil || item.ID.GroupKind() != crd.Kind {
		return nil
	}
	content, err := object.DecodeCanonical(item.Planned)
	if err != nil {
		return nil
	}
	return []object.Manifest{{Object: &unstructured.Unstructured{Object: content}}}
}
