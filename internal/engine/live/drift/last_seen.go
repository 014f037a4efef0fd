package drift

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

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
// matches. A new rule for ConfigMaps or CRDs must also change [Comparison.Version]. See also [Detector.isAccepted].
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
		seen.Version = c.Version(hash)
		seen.Size = len(text)
	}
	return seen
}

// Version returns [record.LastSeen.Version]. The generation would not do: ConfigMaps have none, labels don't count in it,
// and it can repeat after a restore of the cluster.
func (c Comparison) Version(hash string) string {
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
		has, isMap := value.(map[string]any)
		if isMap && separate && len(asked) > 0 {
			value = compared(asked, has, append(path, name))
		}
		part[name] = value
	}
	return part
}
