package preview

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Estimate is the expected change of a component with unknown values. It is no planned value.
//
// An unknown value may be a password, and so may the value that it replaces. Two renderings with
// different placeholders show which fields derive from it. A third one with the former value shows what
// a template has made of that, such as a part of a URL that no placeholder has.
type Estimate struct {
	// Placeholders are previews with two different values for each unknown one.
	Placeholders [2]Preview
	// Former is the preview with the values of the state in their place; nil if the state has none.
	Former *Preview
	// Replaced finds those values of the state.
	Replaced *redact.Redactor
	// OnlyNames says that no field is printed.
	OnlyNames bool
}

// These stand for both sides of a field that derives from an unknown value.
const (
	formerMask  = "(sensitive, former value)"
	unknownMask = "(sensitive, known after apply)"
)

// Lines returns the overview. complete is false if objects are left out, because their names or their existence
// depend on unknown values.
func (e Estimate) Lines() (lines []string, complete bool) {
	c, complete := e.change()
	if e.OnlyNames {
		return append(namesOnly(c), c.ReaderLines()...), complete
	}
	if len(c.Keys()) == 0 {
		return nil, complete // No object changes.
	}

	// The waves are only printed if no unknown value has a say in them.
	order := e.Placeholders[0].orderOf(c)
	if !complete || !slices.Equal(order, e.Placeholders[1].orderOf(c)) {
		order = nil
	}
	return strings.Split(strings.TrimSuffix(display.Text(overview.Of(c, order)), "\n"), "\n"), complete
}

// namesOnly returns a line for each object that changes, without its fields.
func namesOnly(c overview.Change) []string {
	var lines []string
	for _, key := range c.Keys() {
		happens := string(overview.Updated)
		switch {
		case slices.Contains(c.Deleted, key):
			happens = "deleted"
		case slices.Contains(c.Staying, key):
			happens = "left in the cluster"
		case c.Before[key] == "":
			happens = string(overview.Created)
		}
		lines = append(lines, key+": "+happens)
	}
	return lines
}

// change returns the change of the first preview, without what differs in the others. complete is as for
// [Estimate.Lines].
func (e Estimate) change() (c overview.Change, complete bool) {
	var sure map[string]overview.Reaction
	if e.Former != nil {
		sure = e.Former.Planned.Readers
	}
	for i := range e.Placeholders {
		e.Placeholders[i].Planned = e.Placeholders[i].Planned.withPossibleRestarts(sure)
	}

	// The entries are described again from the masked objects, so that they do not depend on a placeholder.
	p := e.Placeholders[0]
	m := e.maskDerivedFields()
	p.Planned.Objects = m.after
	if p.Baseline.Prior != nil {
		prior := *p.Baseline.Prior
		prior.Objects = m.before
		p.Baseline.Prior = &prior
	}
	p.Planned = Describe(p)
	c = p.withNewObjectsKnown(p.Change())

	// An object that may or may not exist is left out, and the counts would be wrong without it.
	if len(m.uncertain) == 0 {
		c.Counts = p.Planned.Summary
	}
	maps.DeleteFunc(c.Unknown, func(key string, _ bool) bool { return m.uncertain[key] })
	isUncertain := func(key string) bool { return m.uncertain[key] }
	c.Deleted = slices.DeleteFunc(c.Deleted, isUncertain)
	c.Staying = slices.DeleteFunc(c.Staying, isUncertain)

	otherHooks := e.Placeholders[1].Change().Hooks
	c.Hooks = slices.DeleteFunc(c.Hooks, func(hook overview.Hook) bool {
		return !slices.Contains(otherHooks, hook)
	})

	// These are the objects with fields that derive from unknown values.
	for key := range m.pointers {
		// Schemas are compared from the manifest itself, which still has the placeholder.
		delete(c.Schemas, key)
		entry := c.Entries[key]
		restartsAnyway := e.Former != nil && e.Former.Planned.Restarts[key] == overview.RestartSure
		if entry.Restart == overview.RestartSure && !restartsAnyway {
			// The unknown value may turn out to be the former one.
			entry.Restart = overview.RestartPossible
			c.Entries[key] = entry
		}
	}

	// The old side of a derived field is hidden, and so is its text wherever else the state has it.
	basePrivacy := c.Privacy
	c.Privacy = func(key string) diff.Privacy {
		privacy := basePrivacy(key)
		isSecret := privacy.IsSecret
		privacy.Pointers = slices.Concat(privacy.Pointers, m.pointers[key])
		privacy.IsSecret = func(text string) bool {
			if m.formerTexts[text] || e.Replaced.Finds(text) {
				return true
			}
			return isSecret != nil && isSecret(text)
		}
		return privacy
	}

	return c, len(m.uncertain) == 0
}

// masking holds the objects of an estimate, without the fields that derive from unknown values.
type masking struct {
	before, after map[string]string
	// uncertain holds the keys of the objects that not all previews have.
	uncertain map[string]bool
	// pointers are the JSON pointers to the derived fields of each object.
	pointers map[string][]string
	// formerTexts are what these fields contain with the former values. State can have them in other places.
	formerTexts map[string]bool
}

// maskDerivedFields compares the first preview with the others. What differs between them derives from an unknown
// value.
func (e Estimate) maskDerivedFields() *masking {
	first := e.Placeholders[0]
	others := []map[string]string{e.Placeholders[1].Planned.Objects}
	if e.Former != nil {
		others = append(others, e.Former.Planned.Objects)
	}
	m := &masking{
		before:      map[string]string{},
		after:       maps.Clone(first.Planned.Objects),
		uncertain:   map[string]bool{},
		pointers:    map[string][]string{},
		formerTexts: map[string]bool{},
	}
	if first.Baseline.Prior != nil {
		maps.Copy(m.before, first.Baseline.Prior.Objects)
	}

	for _, other := range others {
		for _, key := range slices.Concat(first.Planned.Keys(), slices.Collect(maps.Keys(other))) {
			inFirst := m.after[key] != ""
			inOther := other[key] != ""
			if inFirst != inOther {
				m.uncertain[key] = true
			}
		}
	}

	for key, text := range first.Planned.Objects {
		differs := func(other map[string]string) bool { return other[key] != text }
		if !m.uncertain[key] && slices.ContainsFunc(others, differs) {
			m.mask(key, others)
		}
	}

	for key := range m.uncertain {
		delete(m.before, key)
		delete(m.after, key)
	}
	return m
}

// mask replaces the fields of an object that differ in other previews. others are the objects for the second
// placeholder and then, if the state has them, those for the former values.
func (m *masking) mask(key string, others []map[string]string) {
	// The provider has encoded these texts itself. Without a former object, before is nil.
	before, _ := object.DecodeCanonical(m.before[key])
	after, _ := object.DecodeCanonical(m.after[key])

	var pointers []string
	var other map[string]any
	for _, objects := range others {
		other, _ = object.DecodeCanonical(objects[key])
		pointers = jsonvalue.Union(pointers, jsonvalue.Differences(after, other))
	}
	if slices.Contains(pointers, "") {
		// Even the top-level keys differ, so there is no single field to mask.
		m.uncertain[key] = true
		return
	}

	// other is the last of others. If there are two, it has the former values.
	hasFormerValues := len(others) > 1
	for _, pointer := range pointers {
		value, _ := jsonvalue.ValueAt(other, pointer)
		if text, isText := value.(string); isText && hasFormerValues {
			m.formerTexts[text] = true
		}
		jsonvalue.SetValueAt(after, pointer, unknownMask)

		// The keys of a map can derive from the value, too. A single former value needs no mask here, because the
		// privacy of the change hides it.
		old, _ := jsonvalue.ValueAt(before, pointer)
		switch old.(type) {
		case map[string]any, []any:
			jsonvalue.SetValueAt(before, pointer, formerMask)
		}
	}

	m.pointers[key] = pointers
	m.after[key], _ = object.EncodeForState(after)
	if before != nil {
		m.before[key], _ = object.EncodeForState(before)
	}
}
