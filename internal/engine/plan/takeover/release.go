package takeover

import (
	"context"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// RecordOfRelease converts the records of a Helm release into the record of a component. It returns nil if the
// release does not exist, or is uninstalled. The record only exists in memory, with inventory, revision and keyed
// hashes. Its key derives from the content of Helm's own Secret.
func RecordOfRelease(
	ctx context.Context, s *session.Access, id component.Identity, owner component.Owner, private record.Private,
) (*record.Record, error) {
	ref := private.Release
	found, err := release.Find(ctx, s.ProviderCluster(), ref.Namespace, ref.Name)
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	if found == nil || found.Uninstalled() {
		return nil, nil
	}

	history, err := readHistory(s, id, found)
	if err != nil {
		return nil, err
	}
	newest := history.revisions[0]

	rec := &record.Record{
		Namespace:        id.Namespace,
		Name:             id.Name,
		OwnerID:          owner.ID,
		Key:              found.Key,
		Instance:         string(uuid.NewUUID()),
		Phase:            record.Pending,
		Reason:           record.StatusHelmRelease,
		Revision:         int64(found.Revision),
		Generation:       1,
		Installed:        found.WasDeployed,
		Install:          history.isInstall(),
		Chart:            true,
		ChartName:        found.Chart,
		Artifact:         record.Artifact{Revision: found.ChartVersion},
		Inputs:           inputsOfRelease(found.Release, history.wants()),
		MaskedValues:     maps.Clone(newest.planned.MaskedValues),
		ManifestDigests:  map[string]string{},
		Release:          ref,
		ReleaseValues:    desired.ValuesDigest(found.Values),
		ReleaseDefaults:  found.Defaults,
		ReleaseInput:     found.Values,
		ReleaseSecrets:   history.noteSecrets(s),
		ReleaseInstalled: true,
		ReleaseCRDs:      history.keysInCRDFolder(),
		ReleaseManifests: history.deployedManifests(),
	}
	if found.ByHelm4 {
		rec.Inputs[record.HelmVersionInput] = int64(4)
	}
	// The objects are in another namespace than the component's record.
	if found.Namespace != id.Namespace {
		rec.Inputs[component.TargetNamespaceInput] = found.Namespace
	}

	// The next apply runs the hooks if HookRun.Generation differs from the record's generation. So it stays 0 after a
	// failed or pending upgrade. The upgrade hooks are then due, even if the first apply ends before it comes to them.
	if found.Deployed() || !found.WasDeployed {
		rec.HookRun.Generation = rec.Generation
	}

	for _, hook := range newest.rendered.Hooks {
		rec.ManifestDigests[hook.InventoryKey()] = newest.planned.ManifestDigests[hook.InventoryKey()]
		// The list has the delete hooks, and the hooks with the kind and name of another object. The record stores
		// only the former, because a deletion has no chart to render.
		if !hook.IsHookWithSharedID() {
			rec.Hooks = append(rec.Hooks, record.Hook{Event: hook.Event, Key: hook.Key, Object: hook.Object.Object})
		}
	}

	manifests, err := history.inventory(ctx, s, private)
	if err != nil {
		return nil, err
	}
	for _, manifest := range manifests {
		addHelmObject(rec, manifest)
		// An unfinished upgrade has not reached this object, so it may still have the values of an earlier
		// revision.
		if manifest.Hook == nil && manifest.helmRevision != newest {
			rec.ReleaseOutdated = true
		}
	}
	return rec, nil
}

// addHelmObject adds an object to the record of a release.
func addHelmObject(rec *record.Record, m *helmManifest) {
	stamper := record.Stamper{Key: rec.Key, Generation: rec.Generation}
	item := itemOfRelease(m.Want, stamper, m.planned.Objects[m.Key])
	item.ElidedHashes = drift.ElidedHashesOfManifest(rec.Key, item, m.Object)

	if m.Hook != nil && !rec.Installed {
		// The release was never deployed, so this hook is in the inventory because it has failed. Without a digest, it
		// runs again.
		item.Digest = ""
	} else {
		rec.ManifestDigests[m.Key] = m.planned.ManifestDigests[m.Key]
	}

	// The record begins with the masked values of the newest revision, but m may be from an earlier one.
	delete(rec.MaskedValues, m.Key)
	if masked := m.planned.MaskedValues[m.Key]; masked != nil {
		rec.MaskedValues[m.Key] = masked
	}

	rec.Inventory = append(rec.Inventory, item)
}

// AddRelease completes the saved record of an unfinished takeover with what it does not store, such as the values
// to mask. found is nil if Helm's Secrets are gone.
func AddRelease(s *session.Access, rec *record.Record, found *release.History) error {
	if found == nil {
		return nil
	}

	history, err := readHistory(s, rec.Identity(s), found)
	if err != nil {
		return err
	}

	rec.ReleaseSecrets = history.noteSecrets(s)
	rec.ReleaseCRDs = history.keysInCRDFolder()
	rec.ReleaseManifests = history.deployedManifests()
	rec.ReleaseInstalled = !found.Uninstalled()
	return nil
}

// FindMarked returns the release whose takeover a component has begun before it lost its record. It is nil unless the
// newest revision has the component's mark. Otherwise, Helm has taken the release back, or the user has uninstalled it.
func FindMarked(
	ctx context.Context, s *session.Access, id component.Identity, ref record.Release,
) (*record.MarkedRelease, error) {
	found, err := release.Find(ctx, s.ProviderCluster(), ref.Namespace, ref.Name)
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	if found == nil || !found.IsTakenOverBy(id.Key()) {
		return nil, nil
	}

	history, err := readHistory(s, id, found)
	if err != nil {
		return nil, err
	}
	return &record.MarkedRelease{
		Release:         ref,
		ObjectNamespace: found.Namespace,
		CRDs:            history.keysInCRDFolder(),
		Manifests:       history.deployedManifests(),
		Secrets:         history.noteSecrets(s),
	}, nil
}

// itemOfRelease returns the inventory entry of an object that Helm has applied. Hooks count as
// completed, so that their absence does not make them run again.
func itemOfRelease(want *component.Want, stamper record.Stamper, stateJSON string) record.Item {
	item := record.ItemOf(want)
	item.Planned = stateJSON
	item.Phase = record.ItemReady
	item.Digest = stamper.Stamp(want)
	// Helm has created the data, so no destroy deletes it, as after a revert of the migration.
	item.Adopted = item.CanHoldData()

	// The rendering gives hooks these two policies: the first to those that only run at an installation.
	switch want.Policies.Reconcile {
	case component.ReconcileOnce:
		item.Digest = record.CreateOnceDigest
		item.Phase = record.Completed
	case component.ReconcileOnObjectOrComponentChange:
		item.Phase = record.Completed
	}
	return item
}

// inputsOfRelease returns the chart and the values of a release as attributes of a component. It
// leaves out values that occur in a Secret of the release, because state would keep them.
func inputsOfRelease(found *release.Release, wants []*component.Want) map[string]any {
	inputs := map[string]any{component.SourceInput: map[string]any{"helm_chart": map[string]any{
		"name":    found.Chart,
		"version": found.ChartVersion,
	}}}

	var secrets strings.Builder
	for _, want := range wants {
		for _, content := range object.SecretData(want.Object) {
			secrets.WriteString(content + "\n")
		}
	}

	values, anyLeft := withoutValuesFoundIn(found.Values, secrets.String())
	if anyLeft && found.Values != nil {
		inputs["values"] = values
	}
	return inputs
}

// withoutValuesFoundIn removes from a value what occurs in a text, and reports whether anything is left. It
// keeps or removes lists as a whole, because their items are identified by position.
func withoutValuesFoundIn(value any, text string) (rest any, some bool) {
	switch v := value.(type) {
	case map[string]any:
		remaining := map[string]any{}
		for key, item := range v {
			if item, some := withoutValuesFoundIn(item, text); some {
				remaining[key] = item
			}
		}
		// A map that was empty from the start is a value of its own, such as "resources: {}".
		return remaining, len(remaining) > 0 || len(v) == 0
	case []any:
		return v, !slices.ContainsFunc(v, func(item any) bool { return occursIn(item, text) })
	}
	return value, !occursIn(value, text)
}

// occursIn reports whether any part of a value occurs in a text.
func occursIn(value any, text string) bool {
	return redact.New(value).Redact(text) != text
}
