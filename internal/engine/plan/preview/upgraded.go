package preview

import (
	"maps"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// UnchangedSinceUpgrade returns the keys of the objects that an earlier version of the provider has
// applied from the same manifests, and that have not drifted. This version may mask other fields of
// them. That changes the state, but begins no revision and runs no Job again.
func (p Preview) UnchangedSinceUpgrade() map[string]bool {
	if p.Baseline.Prior == nil || p.Baseline.Record == nil || p.Baseline.Record.MigratedFrom == 0 || p.Component.Stopped {
		return nil
	}
	unchanged, recorded, stamper := map[string]bool{}, p.Baseline.Record.Keys(), p.Stamper()
	for _, want := range p.Desired.Rendered.Wants {
		item := recorded[want.Key]
		// The digest of a hook continues with its step.
		if item != nil && !p.Planned.UnknownContent[want.Key] && item.Planned == p.Baseline.Prior.Objects[want.Key] &&
			strings.HasPrefix(item.Digest, stamper.Stamp(want)) {
			unchanged[want.Key] = true
		}
	}
	return unchanged
}

// IntendedBefore returns the digests of the recorded revision, as this version of the provider
// would have computed them.
func (p Preview) IntendedBefore() map[string]string {
	intended := maps.Clone(p.Baseline.Prior.Private.Intended)
	for key := range p.UnchangedSinceUpgrade() {
		// Any other digest is that of a failed apply, which has not reached the object.
		if intended[key] == object.ShortDigest(p.Baseline.Prior.Objects[key]) || intended[key] == string(component.UnstableContent) {
			intended[key] = p.Planned.Intended[key]
		}
	}
	return intended
}
