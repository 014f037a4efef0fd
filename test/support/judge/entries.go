package judge

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// IsConcise reports whether a printed plan has hidden the entries of a component, so that [Judge] needs [Output.Saved].
func IsConcise(plan string) bool {
	return slices.ContainsFunc(readResources(decoration.ReplaceAllString(plan, "")), block.isConcise)
}

func (r block) isConcise() bool {
	isPrinted := func(name string) bool { return strings.TrimSpace(r.attribute(name).symbol) != "" }
	return r.kind == "component" && !isPrinted("changes") && (isPrinted("provider_data") || isPrinted("object_list"))
}

// savedResource is a resource in the JSON of a saved plan.
type savedResource struct {
	Address, Deposed string
	Change           struct {
		Before, After json.RawMessage
		AfterUnknown  json.RawMessage `json:"after_unknown"`
	}
}

// readSaved returns the resources of a saved plan; none if there is no such plan.
func readSaved(saved string) []savedResource {
	var plan struct {
		Resources []savedResource `json:"resource_changes"`
	}
	if json.Unmarshal([]byte(saved), &plan) != nil {
		return nil // [Judge] reports each component that it cannot find.
	}
	return plan.Resources
}

// entries reads "changes" in "provider_data". It also returns the entries that stay the same.
func (r savedResource) entries() (all []entry, unknown bool) {
	entriesIn := func(values json.RawMessage) map[string]json.RawMessage {
		return membersOf(membersOf(membersOf(values)["provider_data"])["changes"])
	}
	before, after, marks := entriesIn(r.Change.Before), entriesIn(r.Change.After), entriesIn(r.Change.AfterUnknown)

	keys := slices.Concat(slices.Collect(maps.Keys(before)), slices.Collect(maps.Keys(after)), slices.Collect(maps.Keys(marks)))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		id, _ := ParseID(key)
		e := entry{id: id, before: textOf(before[key]), after: textOf(after[key])}
		if isTrue(marks[key]) {
			e.after = unknownValue
		}
		all = append(all, e)
	}

	data := membersOf(r.Change.AfterUnknown)["provider_data"]
	return all, isTrue(data) || isTrue(membersOf(data)["changes"])
}

// membersOf returns the members of a JSON object; none for any other value.
func membersOf(value json.RawMessage) (members map[string]json.RawMessage) {
	if json.Unmarshal(value, &members) != nil {
		return nil
	}
	return members
}

// textOf returns a JSON string; empty for any other value.
func textOf(value json.RawMessage) (text string) {
	if json.Unmarshal(value, &text) != nil {
		return ""
	}
	return text
}

func isTrue(value json.RawMessage) bool { return string(value) == "true" }

// readHiddenEntries gives a component the entries that Terraform would have printed without concise_plans. It reports
// whether the saved plan has the resource.
func (c *component) readHiddenEntries(r block, saved []savedResource) bool {
	i := slices.IndexFunc(saved, func(s savedResource) bool { return s.Address == r.address && s.Deposed == r.deposedKey })
	if i < 0 {
		return false
	}
	c.concise = true
	c.allEntries, c.unknown = saved[i].entries()
	c.entries = slices.DeleteFunc(slices.Clone(c.allEntries), func(e entry) bool { return e.before == e.after })
	return true
}

// mentions returns all that Terraform has printed, and the quoted keys that it would have printed without concise_plans.
func (o Output) mentions() string {
	texts := []string{o.Plan, o.Apply}
	for _, r := range readSaved(o.Saved) {
		entries, _ := r.entries()
		for _, e := range entries {
			if e.before != e.after {
				texts = append(texts, strconv.Quote(e.id.String()))
			}
		}
	}
	return strings.Join(texts, "\n")
}
