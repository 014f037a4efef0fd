package judge

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// NeedsSaved reports whether a printed plan has a component, so that [Judge] needs [Output.Saved].
func NeedsSaved(plan string) bool {
	return slices.ContainsFunc(readResources(decoration.ReplaceAllString(plan, "")), block.isComponent)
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

// entries reads the attribute "changes". It also returns the entries that stay the same.
func (r savedResource) entries() (all []entry, unknown bool) {
	entriesIn := func(values json.RawMessage) map[string]json.RawMessage {
		return membersOf(membersOf(values)["changes"])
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
	return all, isTrue(membersOf(r.Change.AfterUnknown)["changes"])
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

// readEntries gives a component its entries, which Terraform does not print. It reports whether the saved plan has
// the resource.
func (c *component) readEntries(r block, saved []savedResource) bool {
	i := slices.IndexFunc(saved, func(s savedResource) bool { return s.Address == r.address && s.Deposed == r.deposedKey })
	if i < 0 {
		return false
	}
	c.allEntries, c.unknown = saved[i].entries()
	c.entries = slices.DeleteFunc(slices.Clone(c.allEntries), func(e entry) bool { return e.before == e.after })
	return true
}

// mentions returns all that Terraform has printed, and the quoted keys of the entries that change.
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
