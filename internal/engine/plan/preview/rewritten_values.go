package preview

import (
	"reflect"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

// valuesInput is the name of the argument "values" among the inputs.
const valuesInput = "values"

// hasOtherValues reports whether the argument "values" of two sets of inputs gives a chart different values. Inputs
// have it as it is written, and another form of the same values must run no hook.
func hasOtherValues(recorded, current record.Inputs) bool {
	if isSameJSON(recorded[valuesInput], current[valuesInput]) {
		return false // Most plans end here, and parse no YAML.
	}

	before, errBefore := mergedValues(recorded[valuesInput], recorded.HelmVersion())
	after, errAfter := mergedValues(current[valuesInput], current.HelmVersion())
	return errBefore != nil || errAfter != nil || !isSameJSON(before, after)
}

// valuesComparison remembers the last result of [hasOtherValues]. A plan asks a dozen times, and each answer can take
// two parses of large files. A nil comparison remembers nothing.
type valuesComparison struct {
	mu       sync.Mutex
	compared []any
	differs  bool
}

func (c *valuesComparison) hasOtherValues(recorded, current record.Inputs) bool {
	if c == nil {
		return hasOtherValues(recorded, current)
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	compared := []any{recorded[valuesInput], recorded.HelmVersion(), current[valuesInput], current.HelmVersion()}
	if !reflect.DeepEqual(compared, c.compared) {
		c.compared = compared
		c.differs = hasOtherValues(recorded, current)
	}
	return c.differs
}

func isSameJSON(a, b any) bool {
	first, _ := object.EncodeCanonical([]any{a}) // Inputs are plain values.
	second, _ := object.EncodeCanonical([]any{b})
	return first == second
}

// mergedValues returns the argument "values" as one map. It is a map, a text in YAML, or a list of them.
func mergedValues(written any, helmVersion int) (map[string]any, error) {
	var layers []map[string]any
	switch v := written.(type) {
	case map[string]any:
		layers = append(layers, v)
	case string:
		parsed, err := inputs.DecodeValues([]byte(v), helmVersion)
		if err != nil {
			return nil, err
		}
		layers = append(layers, parsed)
	case []any:
		for _, entry := range v {
			layer, err := mergedValues(entry, helmVersion)
			if err != nil {
				return nil, err
			}
			layers = append(layers, layer)
		}
	}
	return inputs.MergeValues(layers...), nil
}
