package drift

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ElidedHashesOfManifest returns keyed hashes of an object's elided values: the large ones, of which the state has only
// size and digest. It is for an object that Helm has written, so that no answer of the API server is known. The result
// is for [record.Item.ElidedHashes], and is nil if nothing is elided.
func ElidedHashesOfManifest(key []byte, item record.Item, manifest *unstructured.Unstructured) map[string]string {
	if !strings.Contains(item.Planned, diff.ElisionMarker) {
		return nil
	}

	sent, _ := item.Sent() // The refresh reports an unreadable text.
	// The API server has dropped the unknown fields that Helm 3 has sent.
	return fields.ElidedHashes(key, sent, throughType(manifest.Object, dropUnknown))
}

// driftedElidedValues returns the texts to show for the elided (large) values that have drifted, by JSON pointer.
// sent is the object as it was applied, but with only size and digest of these values.
func (d Detector) driftedElidedValues(
	ctx context.Context, item *record.Item, sent map[string]any, live *unstructured.Unstructured,
) (map[string]string, error) {
	if item.ElidedHashes == nil {
		// The record has no hashes of live values, for example because it is lost.
		return d.editedTexts(ctx, sent, live)
	}

	drifted := map[string]string{}
	for pointer, hash := range item.ElidedHashes {
		if d.liveValueDiffers(sent, live, pointer, hash) {
			value, _ := fields.LiveValue(sent, live.Object, pointer)
			drifted[pointer] = fields.ElideDrifted(sent, value)
		}
	}
	return drifted, nil
}

// editedTexts is [Detector.driftedElidedValues] without keyed hashes. It compares the elided strings by the size and
// digest in the state.
func (d Detector) editedTexts(
	ctx context.Context, sent map[string]any, live *unstructured.Unstructured,
) (map[string]string, error) {
	edited := map[string]string{}
	for at, inState := range jsonvalue.Texts(sent) {
		if !diff.IsElided(inState) {
			continue
		}
		value, _ := fields.LiveValue(sent, live.Object, at.Pointer())
		text, isText := value.(string)
		if !isText || fields.Elide(text) == inState {
			// The string is unchanged, or it is gone, which the comparison of fields finds.
			continue
		}

		// A string that the provider still manages is no edit: a webhook has rewritten it, or the API server
		// spells its base64 differently.
		managed, err := AppliedBy(ctx, d.Access, live)
		if err != nil {
			return nil, err
		}
		own, _ := fields.LiveValue(sent, managed.Object, at.Pointer())
		if own != value {
			edited[at.Pointer()] = fields.ElideDrifted(sent, value)
		}
	}
	return edited, nil
}
