package overview

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Of returns the lines of the overview of a change, beginning with a heading. Parts without content are left out.
func Of(c Change, order Order) []string {
	var all parts
	for _, key := range c.Keys() {
		all.add(c, key)
	}
	lines := slices.Concat(
		listed("Deleted", c.names(c.Deleted)),
		c.staying(),
		listed("Adopted", c.names(all.adopted)),
		c.namespaceLines(),
	)
	notable := slices.Concat(
		all.images.lines(c),
		all.exposures.lines(),
		permissionLines(c, all.permissions),
		phrase.Titled("Volumes:", all.volumes),
		all.types.lines(c),
		c.hooks(),
	)
	created, changed := "Other new objects", "Other changes"
	if len(notable) == 0 {
		created, changed = "New", "Changed"
	}
	lines = slices.Concat(lines, notable,
		listed("Known after apply", c.names(all.unknown)),
		listed(created, c.names(all.created)),
		listed(changed, c.names(all.changed)),
	)
	if all.relabelled > 0 {
		lines = append(lines, "Only new version labels: "+phrase.Counted(all.relabelled, "object", "objects"))
	}
	lines = append(lines, phrase.Titled(orderTitle, order)...)
	return append([]string{c.heading()}, shortened(lines, maxLines-1)...)
}

// maxLines is the height of the largest overview. It fits on a screen with the prompt of a plan.
const maxLines = 25

// parts sorts the objects of a change into the parts of the overview.
type parts struct {
	images                             images
	exposures                          exposures
	permissions                        []Permissions
	volumes                            []string
	types                              types
	unknown, adopted, created, changed []string
	relabelled                         int
}

func (p *parts) add(c Change, key string) {
	verb := ParseEntry(c.Entries[key]).Verb
	if verb == Adopted {
		p.adopted = append(p.adopted, key)
	}
	if c.Unknown[key] {
		p.unknown = append(p.unknown, key)
		return
	}
	permissions := c.Permissions(key)
	if permissions.differ {
		p.permissions = append(p.permissions, permissions)
	}
	exposes := p.exposures.add(c, key)
	if c.After[key] == "" {
		return
	}
	s := c.statesOf(key)
	named := p.images.add(c, s) || permissions.differ || exposes
	if volumes := newVolumes(s); len(volumes) > 0 {
		p.volumes, named = append(p.volumes, listed(c.name(key), volumes)...), true
	}
	if verb != Adopted {
		p.addFields(s, permissions, named, verb == Patched)
	}
}

// addFields enters an object by its changed fields. named means that another part has a line for it.
func (p *parts) addFields(s states, permissions Permissions, named, patched bool) {
	changes := diff.Compare(s.before, s.after, diff.Whole)
	isLabel := func(change diff.Change) bool { return IsVersionLabel(change.Path.String()) }
	others := slices.DeleteFunc(slices.Clone(changes), func(change diff.Change) bool {
		path := change.Path.String()
		return isLabel(change) || permissions.Replace(path) || named && (strings.HasSuffix(path, ".image") || isExposureField(s.key, path))
	})
	switch {
	case len(others) == 0:
		if !named && slices.ContainsFunc(changes, isLabel) {
			p.relabelled++
		}
	case s.before == nil && patched:
		p.changed = append(p.changed, s.key)
	case isCRD(s.key):
		p.types.add(s)
	case s.before != nil:
		p.changed = append(p.changed, s.key)
	case !named:
		p.created = append(p.created, s.key)
	}
}

// heading returns the first line, with the counts and the versions.
func (c Change) heading() string {
	var versions []string
	for _, v := range []struct{ title, from, to string }{{"version", c.From.Source, c.To.Source}, {"app version", c.From.App, c.To.App}} {
		switch {
		case v.to == "":
		case v.from == "" || v.from == v.to:
			versions = append(versions, v.title+" "+v.to)
		default:
			versions = append(versions, v.title+" "+v.from+" -> "+v.to)
		}
	}
	facts := slices.DeleteFunc([]string{c.Counts, strings.Join(versions, ", ")}, func(fact string) bool { return fact == "" })
	return strings.TrimSpace("Overview: " + strings.Join(facts, "; "))
}

// staying names the objects that leave the component without a deletion. Several CRDs of a group are counted.
func (c Change) staying() []string {
	var definitions groups[string]
	var others, names []string
	for _, key := range c.Staying {
		if isCRD(key) {
			definitions.add(groupOf(key), key)
		} else {
			others = append(others, key)
		}
	}
	for _, group := range definitions.keys {
		if keys := definitions.values[group]; len(keys) > 1 {
			names = append(names, phrase.Counted(len(keys), "CRD", "CRDs")+" of "+group)
		} else {
			names = append(names, c.name(keys[0]))
		}
	}
	return listed("Left in the cluster", append(names, c.names(others)...))
}

// hooks returns a line for each event. It names what runs, and counts the objects that only support that.
func (c Change) hooks() []string {
	var events groups[string]
	for _, hook := range c.Hooks {
		events.add(hook.Event, hook.Key)
	}
	var lines []string
	for _, event := range events.keys {
		all := events.values[event]
		running := slices.DeleteFunc(slices.Clone(all), func(key string) bool { return idOf(key).kind != "Job" && idOf(key).kind != "Pod" })
		if len(running) == 0 {
			running = all
		}
		line := listed(event, c.names(running))[0]
		if others := len(all) - len(running); others > 0 {
			line += ", with " + phrase.Counted(others, "other object", "other objects")
		}
		lines = append(lines, line)
	}
	return phrase.Titled("Hooks:", lines)
}
