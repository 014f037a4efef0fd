package judge

import (
	"slices"
	"strconv"
	"strings"
)

// plan is what Terraform has printed about a run.
type plan struct {
	components []*component
	// warnings are those of the approved plan, and applied those of the apply. Without a saved plan, Terraform
	// prints them together, so both have all.
	warnings, applied warnings
	// changesBlueprints, runsTests and restartsByAction say what else the plan has.
	changesBlueprints, runsTests, restartsByAction bool
	// withoutFields is [Output.WithoutFields].
	withoutFields bool
	// refreshed is false for a plan with -refresh=false, or without a state.
	refreshed bool
	// unsaved are the addresses of the components that [Output.Saved] lacks.
	unsaved []string
}

// action is the symbol in front of a resource.
type action string

const (
	create       action = "+"
	destroy      action = "-"
	replace      action = "-/+"
	replaceFirst action = "+/-"
	forget       action = "."
)

// component is the plan of one resource.
type component struct {
	address string
	// names have the form "namespace/name". A component that is renamed has two, and one with an unknown name none.
	names   []string
	action  action
	deposed bool
	// unknown means that the plan does not know the objects. Its entries then are those of the state.
	unknown bool
	// unfinished means that the last apply has not reached its end.
	unfinished bool
	details    details
	// detailsUnknown and overviewUnknown mean that the plan prints "(known after apply)" for them.
	detailsUnknown, overviewUnknown bool
	// overview is that of the plan. If the objects are unknown, it is that of the apply. It can be nil.
	overview *overview
	// ignored are the names of the fields that the plan prints in ignore_fields.
	ignored []string

	// allEntries are from the saved plan, and entries are those of them that change.
	allEntries, entries []entry
	// removedObjects are those with a minus in "object_list".
	removedObjects []ID
	// wasInstalledOnce means that the plan ends reconcile_policy = "Once", so that no former entry has the drift.
	wasInstalledOnce bool
}

// entry is an element of the attribute "changes". A side is empty if there is no such element.
type entry struct {
	id            ID
	before, after string
}

// entryOf returns the new entry of an object; empty if there is none.
func (c *component) entryOf(id ID) string {
	if i := slices.IndexFunc(c.entries, func(e entry) bool { return e.id.is(id) && e.after != "" }); i >= 0 {
		return c.entries[i].after
	}
	return ""
}

func (c *component) lists(id ID) bool {
	return slices.ContainsFunc(c.entries, func(e entry) bool { return e.id.is(id) })
}

// isDeleted reports whether the plan deletes the component as a whole, even if it then creates it again.
func (c *component) isDeleted() bool {
	return c.action == destroy || c.action == replace || c.action == replaceFirst
}

// isOwner reports whether the value of an ownership annotation names the component.
func (c *component) isOwner(owner string) bool {
	return slices.ContainsFunc(c.names, func(name string) bool { return strings.HasSuffix(owner, "/"+name) })
}

// owns reports whether an object belongs to the component before or after the apply.
func (c *component) owns(object States) bool {
	return c.isOwner(mark(object.Before, ownerMark)) || c.isOwner(mark(object.After, ownerMark))
}

// mayHave reports whether an object can be one of a component whose objects are unknown.
func (c *component) mayHave(id ID, object States) bool {
	hasNoOwner := mark(object.Before, ownerMark)+mark(object.After, ownerMark) == ""
	return c.lists(id) || len(c.names) == 0 || c.owns(object) || hasNoOwner
}

// recordOf returns the record of the component with a name.
func recordOf(name string) ID {
	namespace, name, _ := strings.Cut(name, "/")
	return ID{Kind: "Secret", Namespace: namespace, Name: "component." + name}
}

func readPlan(output Output) *plan {
	text := decoration.ReplaceAllString(output.Plan, "")
	p := &plan{warnings: readWarnings(text), runsTests: testAction.MatchString(text), restartsByAction: restartAction.MatchString(text)}
	p.applied, p.withoutFields = p.warnings, output.WithoutFields
	p.refreshed = refreshLine.MatchString(text)
	if output.Apply != "" {
		p.applied = readWarnings(decoration.ReplaceAllString(output.Apply, ""))
	}
	saved := readSaved(output.Saved)
	for _, r := range readResources(text) {
		switch {
		case r.kind == "component_blueprint":
			p.changesBlueprints = true
		case r.isComponent():
			c := r.component()
			found := c.readEntries(r, saved)
			if !found {
				p.unsaved = append(p.unsaved, r.address)
			}
			if c.unknown {
				c.overview = p.overviewOfApply(c)
			}
			p.components = append(p.components, c)
		}
	}
	return p
}

// overviewOfApply returns the last overview that the apply has printed for a component; nil if there is none.
// An estimate says that the apply can differ. It only counts with render_at_apply, where the apply must correct it.
func (p *plan) overviewOfApply(c *component) *overview {
	var sure, estimated *overview
	for _, w := range p.applied.of(c) {
		switch found := readOverview(w.lines); {
		case found == nil:
		case w.says(estimate):
			estimated = found
		default:
			sure = found
		}
	}
	if sure != nil || !p.warnings.of(c).say(rendersAtApply) {
		return sure
	}
	if estimated == nil {
		return &overview{}
	}
	return estimated
}

// block is a resource in a plan.
type block struct {
	address, kind string
	action        action
	// deposedKey is empty unless the block is about a deposed instance.
	deposedKey string
	attributes map[string]*attribute
}

// attribute is an attribute of a resource: its symbol, the rest of its first line, and its further lines.
type attribute struct {
	symbol, head string
	lines        []string
}

// readResources leaves out the changes outside of Terraform, which come first.
func readResources(text string) (all []block) {
	start := startOfPlan.FindStringIndex(text)
	if start == nil {
		return nil
	}
	var r block
	var last *attribute
	for line := range strings.SplitSeq(text[start[1]:], "\n") {
		if found := movedLine.FindStringSubmatch(line); found != nil {
			r = block{address: found[1]}
		} else if found := headingLine.FindStringSubmatch(line); found != nil {
			r = block{address: found[1], deposedKey: found[2]}
		} else if found := resourceLine.FindStringSubmatch(line); found != nil {
			r.action, r.kind, r.attributes, last = action(strings.TrimSpace(found[1])), found[2], map[string]*attribute{}, nil
		} else if r.attributes == nil {
			continue
		} else if line == "    }" {
			all, r = append(all, r), block{}
		} else if found := attributeLine.FindStringSubmatch(line); found != nil {
			last = &attribute{symbol: found[1], head: found[3]}
			r.attributes[found[2]] = last
		} else if last != nil {
			last.lines = append(last.lines, line)
		}
	}
	return all
}

// isComponent leaves out a component that Terraform only forgets.
func (r block) isComponent() bool { return r.kind == "component" && r.action != forget }

func (r block) attribute(name string) attribute {
	if found := r.attributes[name]; found != nil {
		return *found
	}
	return attribute{}
}

func (r block) component() *component {
	c := &component{
		address: r.address, action: r.action, deposed: r.deposedKey != "", details: readDetails(r.attribute("details").newText()),
		overview: readOverview(r.attribute("what_changes").newText()), unfinished: statusUnfinished.MatchString(r.attribute("status").head),
	}
	for _, id := range quotedTexts(r.attribute("id").head) {
		c.names = append(c.names, id[strings.LastIndex(id, ":")+1:]) // The name of a cluster can come first.
	}
	c.detailsUnknown = r.attribute("details").isUnknown()
	c.overviewUnknown = r.attribute("what_changes").isUnknown()
	c.removedObjects = r.attribute("object_list").removedObjects()
	c.wasInstalledOnce = policyWasOnce.MatchString(r.attribute("reconcile_policy").head)
	for _, found := range ignoredPointer.FindAllStringSubmatch(strings.Join(r.attribute("ignore_fields").lines, "\n"), -1) {
		c.ignored = append(c.ignored, strings.NewReplacer("~1", "/", "~0", "~").Replace(found[1]))
	}
	return c
}

// isUnknown reports whether a text is known only after the apply.
func (a attribute) isUnknown() bool {
	return strings.HasSuffix(a.head, unknownValue) || slices.Contains(a.lines, "        EOT -> "+unknownValue)
}

// newText returns the lines of the text that an attribute gets. With -refresh=false, Terraform prints them
// as a difference to those of the last apply.
func (a attribute) newText() (lines []string) {
	const symbol, text = 10, 12
	if a.symbol != "+" && a.symbol != "~" || a.head != "<<-EOT" {
		return nil
	}
	for _, line := range a.lines {
		switch rest, ends := strings.CutPrefix(line, "        EOT"); {
		case ends && strings.Contains(rest, "->"):
			return nil
		case ends:
			return joinWrapped(lines)
		case len(line) > symbol && line[symbol] == '-':
		default:
			lines = append(lines, line[min(text, len(line)):])
		}
	}
	return nil
}

// joinWrapped joins the parts of long lines. A part is indented by four more spaces than its line, which tells it
// from an unchanged line that begins with an ellipsis.
func joinWrapped(lines []string) (joined []string) {
	const deepest = 70
	for _, line := range lines {
		if last := len(joined) - 1; last >= 0 {
			rest, continues := strings.CutPrefix(line, strings.Repeat(" ", min(indentOf(joined[last]), deepest)+4)+ellipsis)
			if continues && rest != "" {
				joined[last] += rest
				continue
			}
		}
		joined = append(joined, line)
	}
	return joined
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

func quotedTexts(line string) (texts []string) {
	for _, quoted := range quotedText.FindAllString(line, -1) {
		text, err := strconv.Unquote(quoted)
		if err != nil {
			text = quoted[1 : len(quoted)-1]
		}
		texts = append(texts, text)
	}
	return texts
}
