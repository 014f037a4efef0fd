package values

import (
	"reflect"

	"github.com/hashicorp/terraform-plugin-framework/types"
)

// Same reports whether the planned values of a chart mean the same as those in the state, for example if an object
// has become a map. The plan can then keep the prior value, and show no change. Null, unknown and invalid values are
// never the same, so the planned value stays. helmVersion is the planned one, which would read the prior values.
func Same(planned, prior types.Dynamic, helmVersion int) bool {
	if planned.IsNull() || prior.IsNull() {
		return false
	}

	before, _, err := Read(prior, helmVersion)
	if err != nil {
		return false
	}
	after, unknown, err := Read(planned, helmVersion)
	return err == nil && len(unknown) == 0 && reflect.DeepEqual(before, after)
}

// SameText is like [Same] for two texts in YAML or JSON, which may differ in their formatting.
func SameText(planned, prior types.String, helmVersion int) bool {
	if planned.IsNull() || prior.IsNull() || planned.IsUnknown() {
		return false
	}

	before, err := ParseSensitive(prior.ValueString(), helmVersion)
	if err != nil {
		return false
	}
	after, err := ParseSensitive(planned.ValueString(), helmVersion)
	return err == nil && reflect.DeepEqual(before, after)
}
