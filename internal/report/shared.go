package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// SharedSections returns the sections below the table. Components share one if they change mostly the same objects, as
// the environments of an application do. It has each change once, and says where they differ.
func (r *Report) SharedSections() (shared []Section) {
	var groups [][]Section
	for _, s := range r.Sections() {
		if s.Group == len(groups) {
			groups = append(groups, nil)
		}
		groups[s.Group] = append(groups[s.Group], s)
	}

	for _, group := range groups {
		s := group[0]
		if len(group) > 1 {
			s = join(group)
		}
		s.Folded = len(groups) > 1 && len(s.Overview) > 0
		shared = append(shared, s)
	}
	return shared
}

// assignGroups numbers the shared sections. A component joins the first one that has at least half of its changes, or of
// whose changes it has half.
func assignGroups(sections []Section) {
	var groups []map[string]bool
	for i, s := range sections {
		own := map[string]bool{}
		for _, o := range s.Objects {
			own[s.Action+" "+s.rowOf(o)] = true
		}

		group := slices.IndexFunc(groups, func(first map[string]bool) bool {
			common := 0
			for row := range own {
				if first[row] {
					common++
				}
			}
			return common > 0 && 2*common >= min(len(own), len(first))
		})
		if group < 0 {
			group = len(groups)
			groups = append(groups, own)
		}
		sections[i].Group = group
	}
}

// rowOf returns the ID of an object with a star for the component's namespace, and its action.
func (c Component) rowOf(o Object) string { return c.anyNamespace(o.ID) + " " + o.Action }

func (c Component) anyNamespace(id string) string {
	if id == "Namespace/"+c.namespace {
		return "Namespace/*"
	}
	return strings.Replace(id, "/"+c.namespace+"/", "/*/", 1)
}

// given is an item of one member of a shared section.
type given[T any] struct {
	member int
	item   T
}

// gather groups the items with equal keys, in the order of their first use. A group has at most one item of each member.
func gather[T any](all []given[T], key func(given[T]) string) (groups [][]given[T]) {
	places := map[string]int{}
	for _, one := range all {
		name := key(one)
		place, isKnown := places[name]
		for isKnown && groups[place][len(groups[place])-1].member == one.member {
			name += "\x00"
			place, isKnown = places[name]
		}
		if !isKnown {
			place = len(groups)
			places[name] = place
			groups = append(groups, nil)
		}
		groups[place] = append(groups[place], one)
	}
	return groups
}

// partsOf returns the parts of each item, with its member.
func partsOf[T, P any](all []given[T], parts func(T) []P) (found []given[P]) {
	for _, one := range all {
		for _, part := range parts(one.item) {
			found = append(found, given[P]{one.member, part})
		}
	}
	return found
}

// onlyIn names the members that have an item, unless all do that have the one above it.
func onlyIn[T any](group []given[T], above int, names []string) string {
	if len(group) == above {
		return ""
	}

	var some []string
	for _, one := range group {
		some = append(some, names[one.member])
	}
	return strings.Join(some, ", ")
}

// tagged returns a text with the result of [onlyIn].
func tagged(text, only string) string {
	if only == "" {
		return text
	}
	return text + "  (only " + only + ")"
}

// joinTexts returns each text once, with the members that have it.
func joinTexts(texts []given[string], above int, names []string) (lines []string) {
	for _, group := range gather(texts, func(one given[string]) string { return one.item }) {
		if group[0].item != "" {
			lines = append(lines, tagged(group[0].item, onlyIn(group, above, names)))
		}
	}
	return lines
}

// join returns one section for several components.
func join(group []Section) Section {
	joined := Section{Group: group[0].Group}
	joined.Action = group[0].Action
	var members []given[Section]
	for i, s := range group {
		members = append(members, given[Section]{i, s})
		joined.Addresses = append(joined.Addresses, s.Address)
		joined.Warnings += s.Warnings
	}

	names := slices.Clone(shortNames(joined.Addresses))
	for i, name := range names {
		names[i] = phrase.Visible(name)
	}
	each := func(text func(Section) string) string {
		texts := partsOf(members, func(s Section) []string { return []string{text(s)} })
		return strings.Join(joinTexts(texts, len(group), names), " ")
	}
	joined.Labels = each(func(s Section) string { return s.Labels })
	joined.Lead = each(func(s Section) string { return s.Lead })
	joined.Overview = joinOverviews(members, names)

	objects := partsOf(members, func(s Section) []Object { return s.Objects })
	for _, same := range gather(objects, func(o given[Object]) string { return group[o.member].rowOf(o.item) }) {
		o := joinObjects(same, names)
		o.Only = onlyIn(same, len(group), names)
		if slices.ContainsFunc(same, func(other given[Object]) bool { return other.item.ID != o.ID }) {
			o.ID = group[same[0].member].anyNamespace(o.ID)
		}
		joined.Objects = append(joined.Objects, o)
	}
	slices.SortStableFunc(joined.Objects, func(a, b Object) int { return cmp.Compare(rankOf(a.Action), rankOf(b.Action)) })
	return joined
}

// joinOverviews joins the lines that have the same title, such as "Images", and then the indented lines below them.
func joinOverviews(members []given[Section], names []string) (lines []string) {
	blocks := partsOf(members, func(s Section) (blocks [][]string) {
		for _, line := range s.Overview {
			if !strings.HasPrefix(line, " ") || blocks == nil {
				blocks = append(blocks, nil)
			}
			blocks[len(blocks)-1] = append(blocks[len(blocks)-1], line)
		}
		return blocks
	})

	title := func(block given[[]string]) string { return strings.SplitN(block.item[0], ":", 2)[0] }
	for _, variants := range gather(blocks, title) {
		for _, same := range gather(variants, func(block given[[]string]) string { return block.item[0] }) {
			lines = append(lines, tagged(same[0].item[0], onlyIn(same, len(members), names)))
			below := partsOf(same, func(block []string) []string { return block[1:] })
			lines = append(lines, joinTexts(below, len(same), names)...)
		}
	}
	return lines
}

// joinObjects joins what happens to the same object in several components. The variants of a field follow each other.
func joinObjects(same []given[Object], names []string) Object {
	each := func(text func(Object) string) string {
		texts := partsOf(same, func(o Object) []string { return []string{text(o)} })
		return strings.Join(joinTexts(texts, len(same), names), ", ")
	}
	joined := Object{
		ID:       same[0].item.ID,
		Action:   same[0].item.Action,
		Restarts: each(func(o Object) string { return o.Restarts }),
		Drift:    each(func(o Object) string { return o.Drift }),
	}

	var paths []string
	for _, path := range partsOf(same, func(o Object) []string { return strings.Split(o.Summary, ", ") }) {
		if path.item != "" && !slices.Contains(paths, path.item) {
			paths = append(paths, path.item)
		}
	}
	joined.Summary = strings.Join(paths, ", ")

	fields := partsOf(same, func(o Object) []Field { return o.Fields })
	for _, variants := range gather(fields, func(f given[Field]) string { return f.item.Path }) {
		if variants[0].item.Path == "" {
			joined.Fields = append(joined.Fields, joinLists(variants, len(same), names))
			continue
		}
		for _, equal := range gather(variants, func(f given[Field]) string { return fmt.Sprint(f.item.Lines) }) {
			field := equal[0].item
			field.Only = onlyIn(equal, len(same), names)
			joined.Fields = append(joined.Fields, field)
		}
	}
	return joined
}

// joinLists joins the short fields of a new object, each of which is a line that begins with its path.
func joinLists(lists []given[Field], above int, names []string) (joined Field) {
	lines := partsOf(lists, func(f Field) []diff.Line { return f.Lines })
	for _, variants := range gather(lines, func(line given[diff.Line]) string { return strings.SplitN(line.item.Text, ": ", 2)[0] }) {
		texts := partsOf(variants, func(line diff.Line) []string { return []string{line.Text} })
		for _, text := range joinTexts(texts, above, names) {
			joined.Lines = append(joined.Lines, diff.Line{Sign: variants[0].item.Sign, Text: text})
		}
	}
	return joined
}

var wordOfAddress = regexp.MustCompile(`[\p{L}\p{N}-]+`)

// shortNames returns the words in which some addresses differ, such as "prod" for module.shop["prod"].component.web. It
// returns the addresses if those words do not tell them apart.
func shortNames(addresses []string) []string {
	wordsOf := func(address string) []string { return wordOfAddress.FindAllString(address, -1) }
	common := wordsOf(addresses[0])
	for _, address := range addresses[1:] {
		own := wordsOf(address)
		common = slices.DeleteFunc(common, func(word string) bool { return !slices.Contains(own, word) })
	}

	names := make([]string, len(addresses))
	for i, address := range addresses {
		words := slices.DeleteFunc(wordsOf(address), func(word string) bool { return slices.Contains(common, word) })
		names[i] = strings.Join(words, ".")
		if names[i] == "" || slices.Contains(names[:i], names[i]) {
			return addresses
		}
	}
	return names
}

// SharingNote explains a section of several components. It is empty for a single one.
func (s Section) SharingNote() string {
	if len(s.Addresses) < 2 {
		return ""
	}
	return "Each change applies to all of these components, unless it says otherwise."
}
