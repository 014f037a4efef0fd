package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// keepSecretHashes returns a masker for which the [object.SecretHash] of a workload stays the same if only write-only
// values can have changed it. Without a new values_wo_revision, these must not restart pods.
//
// kept has the former masked values of these annotations, by key and pointer. The record keeps them, so that the next
// revision is compared with what the pods have.
func keepSecretHashes(
	masker display.Masker, c component.Component, wants []*component.Want,
) (_ display.Masker, kept map[string]map[string]record.MaskedValue) {
	if !hashesConfig(c) || len(masker.Key) == 0 {
		return masker, nil
	}

	kept = map[string]map[string]record.MaskedValue{}
	before := maps.Clone(masker.Before)
	for _, want := range wants {
		for pointer, former := range masker.Before[want.Key] {
			if object.IsSecretHashPointer(pointer) && mayOnlyGetWriteOnlyValues(masker, want, wants) {
				kept[want.Key] = map[string]record.MaskedValue{pointer: former}
				// Without a former hash, a value counts as unchanged.
				before[want.Key] = maps.Clone(before[want.Key])
				before[want.Key][pointer] = record.MaskedValue{Version: former.Version}
			}
		}
	}
	masker.Before = before
	return masker, kept
}

// mayOnlyGetWriteOnlyValues reports whether a workload reads a write-only entry of a Secret, and the plan shows no
// change of any entry of Secrets that it reads.
func mayOnlyGetWriteOnlyValues(masker display.Masker, workload *component.Want, wants []*component.Want) bool {
	readsWriteOnly := false
	for _, read := range object.ConfigReadByPods(workload.Object) {
		i := slices.IndexFunc(wants, func(want *component.Want) bool { return want.ID == idOfRead(workload, read) })
		if i < 0 || read.Kind != object.SecretKind.Kind {
			continue
		}

		secret := wants[i]
		text, _, err := masker.Show(secret.Key, secret)
		planned := dataRead(text, read)
		if err != nil || !maps.Equal(planned, dataRead(masker.Applied[secret.Key], read)) {
			return false
		}
		for _, value := range planned {
			readsWriteOnly = readsWriteOnly || value == fields.WriteOnlyMask(masker.Revision)
		}
	}
	return readsWriteOnly
}

func hashesConfig(c component.Component) bool { return c.PostBuild != nil && c.PostBuild.ConfigHash }
