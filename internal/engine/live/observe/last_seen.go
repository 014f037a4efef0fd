package observe

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// A Comparison is a live object beside its item and its planned content.
type Comparison struct {
	// Key is that of the record.
	Key     []byte
	Item    *record.Item
	Planned map[string]any
	Live    *unstructured.Unstructured
}

// driftRules must change whenever more differences count as drift, so that no stored [record.LastSeen.Content]
// matches. A new rule for ConfigMaps or CRDs must also change [Comparison.version]. See also [Refresher.isAccepted].
const driftRules = "2"

// LastSeen returns what a later refresh needs to recognise the live object, whose [Projection] has the given hash.
// It is empty without a key or a hash.
func (c Comparison) LastSeen(hash string) record.LastSeen {
	text, err := object.EncodeCanonical(compared(c.Planned, c.Live.Object, nil))
	if err != nil || hash == "" {
		return record.LastSeen{}
	}
	seen := record.LastSeen{Content: c.hashOf(hash, driftRules+text)}
	// These kinds can be large, they rarely change, and a refresh only compares their content.
	if kind := c.Item.ID.GroupKind(); kind == crd.Kind || kind == object.ConfigMapKind {
		seen.Version, seen.Size = c.version(hash), len(text)
	}
	return seen
}

// version returns [record.LastSeen.Version]. The generation would not do: ConfigMaps have none, labels don't count in it,
// and it can repeat after a restore of the cluster.
func (c Comparison) version(hash string) string {
	return c.hashOf(hash, fmt.Sprint(c.Live.GetUID(), "/", c.Live.GetResourceVersion()))
}

func (c Comparison) hashOf(hash, seen string) string {
	return object.KeyedHash(c.Key, fmt.Sprintf("%s\x00%q\x00%s\x00%s", hash, c.Item.Ignored, c.Item.Planned, seen))
}

// compared returns a part of a live object that contains its [Projection] under every schema. It only leaves out what
// controllers add to the top level, the metadata, the labels and the annotations, whose keys are always separate fields.
func compared(planned, live map[string]any, path []string) map[string]any {
	part := make(map[string]any, len(planned))
	for name := range planned {
		value, exists := live[name]
		if !exists {
			continue
		}
		asked, _ := planned[name].(map[string]any)
		isMetadata := len(path) == 0 && name == "metadata"
		isLabelsOrAnnotations := len(path) == 1 && (name == "labels" || name == "annotations")
		separate := isMetadata || isLabelsOrAnnotations
		if has, isMap := value.(map[string]any); isMap && separate && len(asked) > 0 {
			value = compared(asked, has, append(path, name))
		}
		part[name] = value
	}
	return part
}

// largeSize is the size in bytes from which the objects of a LIST are worth a second request after a change.
const largeSize = 32 << 10

// listUnchanged reads only the metadata of a target with large objects. ok is false unless that shows each of them to be
// as last seen. Errors are left to the complete LIST that follows.
func (r *Refresher) listUnchanged(ctx context.Context, target listTarget, selector string) (list []unstructured.Unstructured, ok bool) {
	size := 0
	for _, item := range r.Record.Inventory {
		if !target.covers(item) || r.LastSeen[item.Key].Version == "" {
			continue
		}
		if !r.LongTexts.Cover(item.Planned) {
			return nil, false // Only the whole object has the texts that private state lacks.
		}
		size += r.LastSeen[item.Key].Size
	}
	if size < largeSize || r.Access.Options.CheckShortcuts {
		return nil, false
	}
	served, err := r.Access.Cluster.Catalog.AnyTypeFor(ctx, target.gvk)
	if err != nil {
		return nil, false
	}
	found, err := r.Access.Cluster.ListMetadata(ctx, served, target.namespace, selector)
	if err != nil {
		return nil, false
	}
	for i := range found {
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&found[i])
		live := unstructured.Unstructured{Object: content}
		live.SetGroupVersionKind(served.GVK)
		if err != nil || !r.sufficesAsMetadata(&live) {
			return nil, false
		}
		list = append(list, live)
	}
	return list, true
}

// sufficesAsMetadata reports whether a refresh and its plan need no more of an object than its metadata.
func (r *Refresher) sufficesAsMetadata(live *unstructured.Unstructured) bool {
	item := r.Record.Find(object.IDOf(live))
	switch {
	case item == nil, isEdited(r.Access, live):
		return false
	case keepsSchemas(r.Record, *item) && !crd.IsPackOf(r.Schemas[item.Key], live):
		return false
	}
	return r.hasSeenVersion(item, live)
}

// hasSeenVersion reports whether a live object is the very one that was last seen to be as planned.
func (r *Refresher) hasSeenVersion(item *record.Item, live *unstructured.Unstructured) bool {
	seen := r.LastSeen[item.Key].Version
	return seen != "" && seen == Comparison{Key: r.Record.Key, Item: item, Live: live}.version(r.PriorHashes[item.Key])
}

// recognise reports whether an object is as last seen, and so as planned. If it is, seen is the entry to store.
func (r *Refresher) recognise(c Comparison) (seen record.LastSeen, ok bool) {
	former := r.LastSeen[c.Item.Key]
	if r.hasSeenVersion(c.Item, c.Live) {
		return former, true
	}
	if former.Content == "" {
		return seen, false
	}
	seen = c.LastSeen(r.PriorHashes[c.Item.Key])
	return seen, seen.Content == former.Content
}

var errWrongShortcut = errors.New("a shortcut says that the object is as last seen, but the complete comparison disagrees. Please report this bug")

// neverSeen returns the items for which a refresh will need the schema in any case.
func (r *Refresher) neverSeen() []record.Item {
	return slices.DeleteFunc(record.Applied(r.Record.Inventory), func(item record.Item) bool {
		return r.LastSeen[item.Key].Content != "" || item.Hook || item.Postponed || item.Done() || isSharedDefinition(&item)
	})
}
