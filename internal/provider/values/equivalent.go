package values

import (
	"reflect"

	"github.com/hashicorp/terraform-plugin-framework/types"
)

// Same reports whether the planned values of a chart mean the same as those in the state, for example if an object
// has become a map. The plan can then keep the prior value, and show no change. Null, unknown and invalid values are
// never the same, so the planned value stays.
func Same(planned, prior types.Dynamic) bool {
	if planned.IsNull() || prior.IsNull() {
		return false
	}

	before, _, err := Of(prior)
	if err != nil {
		return false
	}
	after, unknown, err := Of(planned)
	return err == nil && len(unknown) == 0 && reflect.DeepEqual(before, after)
}

// SameText is like [Same] for two texts in YAML or JSON, which may differ in their formatting.
func SameText(planned, prior types.String) bool {
	if planned.IsNull() || prior.IsNull() || planned.IsUnknown() {
		return false
	}

	before, err := ParseSensitive(prior.ValueString())
	if err != nil {
		return false
	}
	after, err := ParseSensitive(planned.ValueString())
	return err == nil && reflect.DeepEqual(before, after)
}
