package drift

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// A Comparison is a live object together with what its component has last applied.
type Comparison struct {
	// Key is the record's secret key for hashes.
	Key []byte
	// Item is the object's entry in the record.
	Item *record.Item
	// Planned is the object as it was sent, but with masks for secrets, and with size and digest for large values.
	Planned map[string]any
	Live    *unstructured.Unstructured
}

// driftRules must change whenever more differences count as drift, so that no stored [record.LastSeen.Content]
// matches. A new rule for ConfigMaps or CRDs must also change [Comparison.Version]. See also [Detector.isAccepted].
const driftRules = "2"

// LastSeen returns what a later refresh needs to recognise the live object, whose [Projection] has the given hash.
// It is empty without a key or a hash, and for raised replicas, of which only the field managers tell if they are drift.
func (c Comparison) LastSeen(hash string) record.LastSeen {
	planned, isFixed := object.ReplicasOf(c.Planned)
	if running, _ := object.ReplicasOf(c.Live.Object); isFixed && running > planned {
		return record.LastSeen{}
	}

	text, err := object.EncodeCanonical(comparablePart(c.Planned, c.Live.Object, nil))
	if err != nil || hash == "" {
		return record.LastSeen{}
	}

	seen := record.LastSeen{Content: c.hashOf(hash, driftRules+text)}
	// These kinds can be large, and rarely change. With the version, a refresh recognises them by their metadata alone.
	if kind := c.Item.ID.GroupKind(); kind == crd.Kind || kind == object.ConfigMapKind {
		seen.Version = c.Version(hash)
		seen.Size = len(text)
	}
	return seen
}

// Version returns a hash of the UID and the resource version, for [record.LastSeen.Version]. The generation would not
// do: ConfigMaps have none, labels don't count in it, and it can repeat after a restore of the cluster.
func (c Comparison) Version(hash string) string {
	return c.hashOf(hash, fmt.Sprint(c.Live.GetUID(), "/", c.Live.GetResourceVersion()))
}

// hashOf returns a keyed hash of a text about the live object. It includes the hash of the projection, the ignored
// fields and the planned object, so that it no longer matches after an apply has changed one of them.
func (c Comparison) hashOf(hash, seen string) string {
	var quoted []string
	for _, pointer := range c.Item.Ignored {
		quoted = append(quoted, object.QuoteForDigest(pointer))
	}
	ignored := strings.Join(quoted, " ")
	return object.KeyedHash(c.Key, fmt.Sprintf("%s\x00[%s]\x00%s\x00%s", hash, ignored, c.Item.Planned, seen))
}

// comparablePart returns all of a live object that a comparison with the planned one could look at, without needing a
// schema. It only leaves out the keys that the plan lacks at the top level, such as the status, and in the metadata,
// the labels and the annotations. These keys are always separate fields. path is nil, except in the recursion.
func comparablePart(planned, live map[string]any, path []string) map[string]any {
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
		has, isMap := value.(map[string]any)
		// An empty map in the plan, such as "annotations: {}", is itself an applied field, so all its live keys stay.
		if isMap && separate && len(asked) > 0 {
			value = comparablePart(asked, has, append(path, name))
		}
		part[name] = value
	}
	return part
}
