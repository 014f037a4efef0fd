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
			continue
		}
		former := *want
		// An object that has a digest also has one with more of its fields.
		former.Digest, _ = object.DigestOf(withoutIgnored(want.Object, want.FormerlyIgnored()))
		if item.Digest == stamper.Stamp(&former) {
			r.Wants[i] = &former
		}
	}
	return &r
}
