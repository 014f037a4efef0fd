package engine

import (
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helm"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// recordOfRelease converts the records of a Helm release into the record of a component. It returns
// nil if the release does not exist. The record only exists in memory, with inventory, revision and keyed
// hashes. Its key derives from the content of Helm's own Secret.
func recordOfRelease(
	ctx context.Context, s *session.Access, id component.Identity, owner component.Owner, ref *record.Release,
) (*record.Record, error) {
	found, err := release.Find(ctx, s.ProviderCluster(), ref.Namespace, ref.Name)
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	if found == nil || found.Uninstalled() {
		return nil, nil
	}
	c := component.Component{
		Namespace: id.Namespace, Name: id.Name, Content: component.Content{
			TargetNamespace: found.Namespace, Defaults: component.Defaults{Delete: component.DeleteDelete},
		},
	}
	wants, rendered, err := wantsOfRelease(ctx, s, c, found)
	if err != nil {
		return nil, err
	}
	// A plan shows the objects as they are rendered, without the namespaces that only the cluster knows.
	shown, err := preview.ValuesOf(rendered, int64(found.Revision), nil, display.Masker{Key: found.Key})
	if err != nil {
		return nil, err
	}
	rec := &record.Record{
		Namespace: id.Namespace, Name: id.Name, OwnerID: owner.ID, Key: found.Key, Instance: string(uuid.NewUUID()),
		Phase: record.Pending, Reason: record.StatusHelmRelease, Revision: int64(found.Revision), Generation: 1, HookRun: record.HookRun{
			Generation: 1,
		},
		Installed: found.Deployed(), Install: found.Revision == 1, Chart: true, ChartName: found.Chart,
		Artifact: record.Artifact{Revision: found.ChartVersion}, Inputs: inputsOfRelease(found, wants),
		MaskedValues: shown.MaskedValues, Intended: shown.Intended, Release: ref, ReleaseValues: desired.ValuesDigest(found.Values),
		ReleaseInput: found.Values,
	}
	for _, hook := range rendered.Hooks {
		if !hook.IsTwin() {
			rec.Hooks = append(rec.Hooks, record.Hook{Event: hook.Event, Key: hook.Key, Object: hook.Object.Object})
		}
	}
	stamps := record.Stamper{Key: rec.Key, Generation: rec.Generation}
	for _, want := range wants {
		if want.Policies.Reconcile != component.ReconcileOnObjectChange && !found.Deployed() {
			// Without a successful deployment, nothing tells which hooks have run.
			delete(rec.Intended, want.Key)
			continue
		}
		rec.Inventory = append(rec.Inventory, itemOfRelease(want, stamps, shown.Objects[want.Key]))
	}
	return rec, nil
}

// wantsOfRelease returns the objects of a Helm release. It ignores violations of the rules for
// components, which the plan reports for the chart.
func wantsOfRelease(
	ctx context.Context, s *session.Access, c component.Component, found *release.Release,
) ([]*component.Want, *desired.Rendered, error) {
	output, err := helm.Released{
		Chart: found.Chart, Version: found.ChartVersion, Manifest: found.Manifest, Hooks: found.Hooks, CRDs: found.CRDs,
	}.Render(spec.Input{
		Release:          spec.Release{Name: found.Name, Namespace: found.Namespace, Revision: found.Revision, IsInstall: found.Revision == 1},
		AnnotationPrefix: s.Options.AnnotationPrefix,
	})
	if output == nil {
		return nil, nil, fault.ComponentErrorf("The Helm release cannot be read", "Release %s: %w", found, err)
	}
	rendered, _ := desired.FromManifests(s, c, output)
	rendered = rendered.WithAutoscalers(c.ObjectNamespace())
	wants, _, err := observe.Resolve(ctx, s, c, rendered.Wants)
	return wants, rendered, err
}

// itemOfRelease returns the inventory entry of an object that Helm has applied. Hooks count as
// completed, so that their absence does not make them run again.
func itemOfRelease(want *component.Want, stamps record.Stamper, shown string) record.Item {
	item := record.ItemOf(want)
	item.Planned, item.Phase, item.Digest = shown, record.ItemReady, stamps.Stamp(want)
	switch want.Policies.Reconcile {
	case component.ReconcileOnce:
		item.Digest, item.Phase = record.OnceDigest, record.Completed
	case component.ReconcileOnObjectOrComponentChange:
		item.Phase = record.Completed
	}
	return item
}

// inputsOfRelease returns the chart and the values of a release as attributes of a component. It
// leaves out values that occur in a Secret of the release, because state would keep them.
func inputsOfRelease(found *release.Release, wants []*component.Want) map[string]any {
	inputs := map[string]any{component.SourceInput: map[string]any{"helm_chart": map[string]any{"name": found.Chart,
		"version": found.ChartVersion}}}
	var secrets strings.Builder
	for _, want := range wants {
		for _, content := range object.SecretData(want.Object) {
			secrets.WriteString(content + "\n")
		}
	}
	if values, some := withoutTexts(found.Values, secrets.String()); some && found.Values != nil {
		inputs["values"] = values
	}
	return inputs
}

// withoutTexts removes from a value what occurs in a text, and reports whether anything is left. It
// keeps or removes lists as a whole, because their items are identified by position.
func withoutTexts(value any, text string) (kept any, some bool) {
	switch v := value.(type) {
	case map[string]any:
		left := map[string]any{}
		for key, item := range v {
			if item, some := withoutTexts(item, text); some {
				left[key] = item
			}
		}
		return left, len(left) > 0 || len(v) == 0
	case []any:
		return v, !slices.ContainsFunc(v, func(item any) bool { return holdsText(item, text) })
	}
	return value, !holdsText(value, text)
}

// holdsText reports whether any part of a value occurs in a text.
func holdsText(value any, text string) bool {
	return redact.New(value).Redact(text) != text
}
