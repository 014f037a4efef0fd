package preview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

// ChangedInputs returns the sorted names of the inputs that differ from those in a record, and that only take effect
// with an apply. It leaves out the source.
func ChangedInputs(c component.Component, in *inputs.Set, rec *record.Record) []string {
	before := inputTexts(rec.Inputs)
	after := inputTexts(c.Inputs)

	// The record has only keyed hashes of these inputs.
	changed := map[string]bool{
		"sensitive_values or set_sensitive": rec.Sensitive != c.SensitiveHash(rec.Key),
		"referenced Secrets or ConfigMaps":  !maps.Equal(rec.Reads, in.Hashes(rec.Key)),
	}
	changed[valuesInput] = hasOtherValues(rec.Inputs, c.Inputs)
	for _, texts := range []map[string]string{before, after} {
		for name := range texts {
			changed[name] = before[name] != after[name]
		}
	}

	maps.DeleteFunc(changed, func(name string, differs bool) bool {
		return !differs || slices.Contains(component.ArgumentsReadFromState, name)
	})
	return slices.Sorted(maps.Keys(changed))
}

// inputTexts returns the inputs that affect objects, in a form that can be compared.
func inputTexts(all map[string]any) map[string]string {
	texts := map[string]string{}
	for name, value := range comparableInputs(all, component.RunArguments) {
		texts[name], _ = object.EncodeCanonical([]any{value}) // Inputs are plain values.
	}

	// Of the RunArguments, only a stop changes the workloads.
	if stopped, _ := all["stopped"].(bool); stopped {
		texts["stopped"] = "true"
	}
	return texts
}
