package report

import (
	"cmp"
	"slices"
)

// Section is a component with its place in the report.
type Section struct {
	Component
	// Warnings is the number of warnings about the component.
	Warnings int
	// Folded means that the list of objects is folded, so that the overviews of several components stay close together.
	Folded bool
}

// Sections returns the components, the most dangerous first.
func (r *Report) Sections() []Section {
	warnings := map[string]int{}
	for _, m := range r.Warnings() {
		warnings[m.Address]++
	}
	sections := make([]Section, len(r.Components))
	for i, c := range r.Components {
		sections[i] = Section{Component: c, Warnings: warnings[c.Address], Folded: r.Several() && len(c.Overview) > 0}
	}
	slices.SortStableFunc(sections, func(a, b Section) int { return cmp.Compare(b.danger(), a.danger()) })
	return sections
}

// Several reports whether the plan changes more than one component. The report then has a table of them.
func (r *Report) Several() bool { return len(r.Components) > 1 }

// Lead returns the sentence below the heading. An overview has its own counts, but those of a replacement say
// nothing about the former objects.
func (s Section) Lead() string {
	if len(s.Overview) > 0 && s.Action != "replace" {
		return ""
	}
	return s.Totals()
}

// danger ranks a component by how much a reviewer needs to see it.
func (s Section) danger() int {
	switch {
	case s.Action == "delete" || s.Action == "replace":
		return 4
	case s.Warnings > 0:
		return 3
	case slices.ContainsFunc(s.Counts(), Count.Destroys):
		return 2
	case s.Restarts() > 0:
		return 1
	}
	return 0
}
