package desired

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// withRecordedDigests keeps the digests of the objects that an earlier version of the provider has applied
// from the same manifests, while it ignored fewer fields. A new digest would write or recreate them.
func (r Rendered) withRecordedDigests(rec *record.Record) *Rendered {
	if rec == nil {
		return &r
	}

	r.Wants = slices.Clone(r.Wants)
	items := rec.Keys()
	stamper := record.Stamper{Key: rec.Key, Generation: rec.Generation}
	for i, want := range r.Wants {
		item := items[want.Key]
		if item == nil || len(want.NewlyIgnored) == 0 {
			continue // The object is new, or earlier versions have computed the same digest.
		}

		// Compute the digest as an earlier version did. If the record has that one, the manifest has not changed.
		former := *want
		// This cannot fail, because the manifest has got a digest before.
		former.Digest, _ = object.DigestOf(withoutIgnored(want.Object, want.FormerlyIgnored()))
		if item.Digest == stamper.Stamp(&former) {
			r.Wants[i] = &former
		}
	}
	return &r
}
