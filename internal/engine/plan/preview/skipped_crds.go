package preview

import (
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// SkippedCRDs returns the objects of a Helm release that its takeover leaves alone because of skip_crds, by key.
func (p Preview) SkippedCRDs() map[string]record.Item {
	if !p.Baseline.IsTakingOver() {
		return nil
	}

	skipped := map[string]record.Item{}
	for _, item := range p.Baseline.Record.Inventory {
		if isSkippedCRD(p.Component, p.Baseline.Record, p.Planned, item) {
			skipped[item.Key] = item
		}
	}
	return skipped
}

// isSkippedCRD reports whether skip_crds leaves an object from the crds/ of a Helm release alone. It does not if the
// chart's templates render the same object.
func isSkippedCRD(c component.Component, rec *record.Record, planned Planned, item record.Item) bool {
	_, inTemplates := planned.Objects[item.Key]
	return c.SkipCRDs && rec.MaySkip(item) && !inTemplates
}

// PriorWithoutSkippedCRDs returns prior state in which the [Preview.SkippedCRDs] are no part of the revision, so that they cause no
// upgrade. It shows them as Helm has recorded them, because planned values must not depend on whether the user may
// read them.
func (p Preview) PriorWithoutSkippedCRDs() *record.Prior {
	prior := *p.Baseline.Prior
	prior.Objects = map[string]string{}
	prior.Private.ManifestDigests = maps.Clone(prior.Private.ManifestDigests)
	maps.Copy(prior.Objects, p.Baseline.Prior.Objects)

	for key, item := range p.SkippedCRDs() {
		prior.Objects[key] = item.Planned
		delete(prior.Private.ManifestDigests, key)
	}
	return &prior
}
