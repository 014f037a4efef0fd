package record

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// WithKeys returns a copy of a baseline with state and record, in which some objects have other keys.
// A new key differs from the former one only in its namespace.
func WithKeys(b Baseline, keys map[string]object.ID) Baseline {
	rec, prior := *b.Record, *b.Prior
	private := &prior.Private
	rec.Intended, rec.MaskedValues = renamed(rec.Intended, keys), renamed(rec.MaskedValues, keys)
	prior.Objects, prior.Changes = renamed(prior.Objects, keys), renamed(prior.Changes, keys)
	private.Intended, private.MaskedValues = renamed(private.Intended, keys), renamed(private.MaskedValues, keys)
	private.Live, private.MovesTo = renamed(private.Live, keys), renamed(private.MovesTo, keys)
	private.DataOwners, private.SecretFields = renamed(private.DataOwners, keys), renamed(private.SecretFields, keys)
	rec.Inventory, private.Inventory = slices.Clone(rec.Inventory), slices.Clone(private.Inventory)
	for i, item := range private.Inventory {
		if id, has := keys[item.Key]; has {
			private.Inventory[i].Key = id.String()
		}
	}
	for _, id := range keys {
		if shown := prior.Objects[id.String()]; shown != "" {
			prior.Objects[id.String()] = inNamespace(shown, id.Namespace)
		}
	}
	for former, item := range rec.Keys() {
		id, has := keys[former]
		if !has {
			continue
		}
		digest := object.ShortDigest(item.Planned)
		item.Key, item.Planned = id.String(), inNamespace(item.Planned, id.Namespace)
		for _, intended := range []map[string]string{rec.Intended, private.Intended} {
			if intended[item.Key] == digest {
				intended[item.Key] = object.ShortDigest(item.Planned)
			}
		}
	}
	b.Record, b.Prior = &rec, &prior
	return b
}

// renamed returns a copy of a map with other keys.
func renamed[V any](values map[string]V, keys map[string]object.ID) map[string]V {
	values = maps.Clone(values)
	for former, id := range keys {
		if value, has := values[former]; has {
			delete(values, former)
			values[id.String()] = value
		}
	}
	return values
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
