package record

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// WithKeys returns a copy of a baseline with state, in which some objects have other keys. A new key differs from the
// former one only in its namespace.
func (b Baseline) WithKeys(keys map[string]object.ID) Baseline {
	prior := priorWithKeys(*b.Prior, keys)
	// Another spelling of the namespace begins no revision.
	respell := func(digests map[string]string, id object.ID, text string) {
		if digests[id.String()] == object.ShortDigest(text) {
			digests[id.String()] = object.ShortDigest(inNamespace(text, id.Namespace))
		}
	}
	applied := (&Record{Inventory: b.Inventory()}).Keys()
	if b.Record != nil {
		b.Record = recordWithKeys(*b.Record, keys)
	}
	b.Prior = &prior
	b.Rekeyed = map[string]bool{}
	for former, id := range keys {
		b.Rekeyed[id.String()] = true
		if item := applied[former]; item != nil {
			respell(prior.Private.ManifestDigests, id, item.Planned)
			if b.Record != nil {
				respell(b.Record.ManifestDigests, id, item.Planned)
			}
		}
	}
	return b
}

func priorWithKeys(prior Prior, keys map[string]object.ID) Prior {
	private := &prior.Private
	prior.Objects = renamed(prior.Objects, keys)
	prior.Changes = renamed(prior.Changes, keys)
	private.ManifestDigests = renamed(private.ManifestDigests, keys)
	private.MaskedValues = renamed(private.MaskedValues, keys)
	private.Live = renamed(private.Live, keys)
	private.MovesTo = renamed(private.MovesTo, keys)
	private.DataOwners = renamed(private.DataOwners, keys)
	private.SecretFields = renamed(private.SecretFields, keys)
	private.Inventory = slices.Clone(private.Inventory)
	for i, item := range private.Inventory {
		if id, has := keys[item.Key]; has {
			private.Inventory[i].Key = id.String()
		}
	}
	for _, id := range keys {
		if stateJSON := prior.Objects[id.String()]; stateJSON != "" {
			prior.Objects[id.String()] = inNamespace(stateJSON, id.Namespace)
		}
	}
	return prior
}

func recordWithKeys(rec Record, keys map[string]object.ID) *Record {
	rec.ManifestDigests = renamed(rec.ManifestDigests, keys)
	rec.MaskedValues = renamed(rec.MaskedValues, keys)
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

// renamed returns a copy of a map with other keys.
func renamed[V any](values map[string]V, keys map[string]object.ID) map[string]V {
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

// inNamespace returns the text of an object with another namespace, or without one.
func inNamespace(text, namespace string) string {
	content, err := object.DecodeCanonical(text)
	if err != nil {
		return text // An object that was never applied has no text.
	}
	(&unstructured.Unstructured{Object: content}).SetNamespace(namespace)
	text, _ = object.EncodeForState(content) // It was just decoded.
	return text
}
