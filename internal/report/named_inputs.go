package report

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// inputName matches how "details" refers to a value, such as values.rules[0].for or set["image.tag"].
var inputName = regexp.MustCompile(`\b(values|set|post_build\.substitute)(\.[\w-]+|\[\d+\]|\["[^"]*"\])+`)

// changedInputs returns the old and new text of each changed input to which some lines of "details" refer. A report
// lacks Terraform's own diff, which shows them in a plan. The caller has checked that Terraform marks none of them.
func (r resourceChange) changedInputs(quoted []diff.Line, privacy diff.Privacy) (lines []diff.Line) {
	var names []string
	for _, line := range quoted {
		names = append(names, inputName.FindAllString(line.Text, -1)...)
	}
	if len(names) == 0 {
		return nil
	}

	slices.Sort(names)
	before, after := inputsByName(r.Change.Before), inputsByName(r.Change.After)
	for _, name := range slices.Compact(names) {
		was, is := before[name], after[name]
		// Several inputs can share a name. And in a text of several lines, only the provider knows which repeat a Secret.
		if max(len(was), len(is)) > 1 || strings.Contains(fmt.Sprint(was, is), "\n") {
			continue
		}
		for _, c := range compareObjects(asField(was), asField(is), privacy) {
			for _, line := range lineDiff(c) {
				lines = append(lines, diff.Line{Sign: line.Sign, Text: name + " = " + line.Text})
			}
		}
	}
	return lines
}

// asField returns an object with a text in it, if there is one. So an input gets the masks of any other field.
func asField(texts []string) string {
	data := map[string]string{}
	for _, text := range texts {
		data["input"] = text
	}
	object, _ := json.Marshal(map[string]map[string]string{"data": data})
	return string(object)
}

// inputsByName returns the texts of the values and variables in one state.
func inputsByName(state json.RawMessage) map[string][]string {
	attributes := rawAttributes(state)
	all := map[string][]string{}
	add := func(argument string, value any) {
		layer := map[string][]string{}
		for _, input := range redact.InputsIn(argument, value) {
			layer[input.Name] = append(layer[input.Name], input.Text)
		}
		maps.Copy(all, layer)
	}

	for _, layer := range valuesLayers(attributes["values"]) {
		add("values", layer)
	}
	for _, entry := range jsonvalue.Items(attributes["set"]) {
		name, _ := jsonvalue.At(entry, "name").(string)
		add("set"+redact.IndexStep(name), jsonvalue.At(entry, "value"))
	}
	add("post_build.substitute", jsonvalue.At(attributes, "post_build", "substitute"))
	return all
}
