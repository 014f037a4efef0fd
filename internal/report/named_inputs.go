package report

import (
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// inputField returns the old and the new text of an input, unless Terraform marks it. A report lacks Terraform's own diff,
// which shows them in a plan.
func (r *comparison) inputField(name string) []Field {
	if r.inputsAfter == nil {
		// Like Terraform, hide the former value of an argument that becomes sensitive.
		before := withoutMarked(rawAttributes(r.Change.Before), r.Change.BeforeSensitive)
		r.inputsBefore = inputsByName(withoutMarked(before, r.Change.AfterSensitive))
		r.inputsAfter = inputsByName(withoutMarked(rawAttributes(r.Change.After), r.Change.AfterSensitive))
	}

	// Several inputs share a name if they are below a key that can be a secret.
	was := r.inputsBefore[name]
	is := r.inputsAfter[name]
	if max(len(was), len(is)) != 1 {
		r.lacksInput = true
		return nil
	}

	covered := func(texts []string) any {
		if len(texts) == 0 {
			return nil
		}
		return diff.Privacy{IsSecret: r.isSecret}.Cover(texts[0])
	}
	if change, differs := diff.Between(covered(was), covered(is)); differs {
		return []Field{{Path: name, Lines: overview.LinesOf(change)}}
	}
	return []Field{{Path: name, Lines: overview.ContextLines(diff.JSON(diff.Printable(covered(is))))}}
}

// withoutMarked returns a copy of a value with nil in the place of its sensitive parts.
func withoutMarked(value, marks any) any {
	if isMarked(marks) {
		return nil
	}

	switch v := value.(type) {
	case map[string]any:
		entries := map[string]any{}
		for key, item := range v {
			entries[key] = withoutMarked(item, markOf(marks, key))
		}
		return entries
	case []any:
		items := make([]any, len(v))
		for i, item := range v {
			items[i] = withoutMarked(item, markOfItem(marks, i))
		}
		return items
	}
	return value
}

// inputsByName returns the texts of the values and variables among the attributes of one state.
func inputsByName(attributes any) map[string][]string {
	all := map[string][]string{}
	add := func(argument string, value any) {
		layer := map[string][]string{}
		for _, input := range redact.InputsIn(argument, value) {
			layer[input.Name] = append(layer[input.Name], input.Text)
		}
		maps.Copy(all, layer)
	}

	for _, layer := range valuesLayers(jsonvalue.At(attributes, "values")) {
		add("values", layer)
	}
	for _, argument := range []string{"set", "set_list"} {
		for _, entry := range jsonvalue.Items(jsonvalue.At(attributes, argument)) {
			name, _ := jsonvalue.At(entry, "name").(string)
			add(argument+redact.IndexStep(name), jsonvalue.At(entry, "value"))
		}
	}
	add("post_build.substitute", jsonvalue.At(attributes, "post_build", "substitute"))
	return all
}
