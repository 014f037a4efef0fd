package record

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// WithKeys returns a copy of the baseline in which some objects have other keys, in both state and record. The
// baseline must have a state. keys has the new key of each such object, by its former key.
//
// A key follows the manifest, so that of a custom resource changes if the chart adds or drops its namespace.
// It is still the same object in the cluster.
func (b Baseline) WithKeys(keys map[string]object.ID) Baseline {
	prior := priorWithKeys(*b.Prior, keys)

	// A plan begins a new revision if a manifest's digest differs from ManifestDigests. A namespace that was only added
	// or dropped must not cause that. So a stored digest that matches the applied manifest is computed again with the
	// new namespace. Any other digest stays.
	updateDigest := func(digests map[string]string, id object.ID, text string) {
		if digests[id.String()] == object.ShortDigest(text) {
			digests[id.String()] = object.ShortDigest(inNamespace(text, id.Namespace))
		}
	}

	// These items still have their former keys and manifests.
	applied := (&Record{Inventory: b.Inventory()}).Keys()
	// The record may be lost. Then only the state changes.
	if b.Record != nil {
		b.Record = recordWithKeys(*b.Record, keys)
	}
	b.Prior = &prior

	b.Rekeyed = map[string]string{}
	for former, id := range keys {
		b.Rekeyed[id.String()] = former
		if item := applied[former]; item != nil {
			updateDigest(prior.Private.ManifestDigests, id, item.Planned)
			if b.Record != nil {
				updateDigest(b.Record.ManifestDigests, id, item.Planned)
			}
		}
	}
	return b
}

// priorWithKeys returns a copy of Terraform's state with the new keys. It does not change the original's maps.
func priorWithKeys(prior Prior, keys map[string]object.ID) Prior {
	private := &prior.Private
	prior.Objects = mapWithKeys(prior.Objects, keys)
	prior.Changes = mapWithKeys(prior.Changes, keys)
	private.ManifestDigests = mapWithKeys(private.ManifestDigests, keys)
	private.MaskedValues = mapWithKeys(private.MaskedValues, keys)
	private.Live = mapWithKeys(private.Live, keys)
	private.MovesTo = mapWithKeys(private.MovesTo, keys)
	private.DataOwners = mapWithKeys(private.DataOwners, keys)
	private.SecretFields = mapWithKeys(private.SecretFields, keys)

	private.Inventory = slices.Clone(private.Inventory)
	for i, item := range private.Inventory {
		if id, has := keys[item.Key]; has {
			private.Inventory[i].Key = id.String()
		}
	}

	// An object's JSON has the same namespace as its key. The state has no JSON of a missing object.
	for _, id := range keys {
		if stateJSON := prior.Objects[id.String()]; stateJSON != "" {
			prior.Objects[id.String()] = inNamespace(stateJSON, id.Namespace)
		}
	}
	return prior
}

// recordWithKeys returns a copy of a record with the new keys. It does not change the original's maps and lists.
func recordWithKeys(rec Record, keys map[string]object.ID) *Record {
	rec.ManifestDigests = mapWithKeys(rec.ManifestDigests, keys)
	rec.MaskedValues = mapWithKeys(rec.MaskedValues, keys)
	rec.Inventory = slices.Clone(rec.Inventory)
	rec.HelmGeneratedFields = slices.Clone(rec.HelmGeneratedFields)

	for i, item := range rec.Inventory {
		if id, has := keys[item.Key]; has {
			rec.Inventory[i].Key = id.String()
			rec.Inventory[i].Planned = inNamespace(item.Planned, id.Namespace)
		}
	}
	for i, field := range rec.HelmGeneratedFields {
		if id, has := keys[field.Object]; has {
			rec.HelmGeneratedFields[i].Object = id.String()
		}
	}
	return &rec
}

// mapWithKeys returns a copy of a map in which the new keys replace the former ones. It first removes all
// former keys, so that it cannot remove an entry that it has just added.
func mapWithKeys[V any](values map[string]V, keys map[string]object.ID) map[string]V {
	moved := maps.Clone(values)
	maps.DeleteFunc(moved, func(key string, _ V) bool {
		_, changes := keys[key]
		return changes
	})

	for former, id := range keys {
		if value, has := values[former]; has {
			moved[id.String()] = value
		}
	}
	return moved
}

// inNamespace returns the JSON of an object with another namespace. An empty namespace removes the field.
func inNamespace(text, namespace string) string {
	content, err := object.DecodeCanonical(text)
	if err != nil {
		return text // An object that was never applied has no JSON.
	}

	(&unstructured.Unstructured{Object: content}).SetNamespace(namespace)
	text, _ = object.EncodeForState(content) // It was just decoded.
	return text
}
