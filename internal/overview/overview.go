package overview

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Overview is the summary of a change.
type Overview struct {
	// Lines begin with a heading. None of them is empty.
	Lines []string
	// Essential means that the changed fields do not tell everything: a new object brings an image, or pods
	// keep a former one. So even a small change needs its overview.
	Essential bool
}

// heading begins the first line.
const heading = "Overview"

// Of returns the overview of a change. Parts without content are left out.
func Of(c Change) Overview {
	var all parts
	for _, key := range c.Keys() {
		all.add(c, key)
	}
	lines := slices.Concat(
		[]string{c.versions()},
		listed("Deleted", c.names(c.Deleted)),
		c.staying(),
		all.images.lines(c),
		permissionLines(c, all.permissions),
		all.types.lines(c),
		c.hooks(),
		listed("Known after apply", c.names(all.unknown)),
		listed("Other new objects", c.names(all.created)),
		listed("Other changes", c.names(all.changed)),
	)
	if all.relabelled > 0 {
		lines = append(lines, "Only new version labels: "+phrase.Counted(all.relabelled, "object", "objects"))
	}
	return Overview{Lines: lines, Essential: all.images.essential}
}

// parts sorts the objects of a change into the parts of the overview.
type parts struct {
	images                    images
	permissions               []Permissions
	types                     types
	unknown, created, changed []string
	relabelled                int
}

func (p *parts) add(c Change, key string) {
	if c.Unknown[key] {
		p.unknown = append(p.unknown, key)
		return
	}
	permissions := c.Permissions(key)
	if permissions.differ {
		p.permissions = append(p.permissions, permissions)
	}
	if c.After[key] == "" {
		return
	}
	s := c.statesOf(key)
	named := p.images.add(c, s) || permissions.differ
	changes := diff.Compare(s.before, s.after, diff.Whole)
	isLabel := func(change diff.Change) bool { return IsVersionLabel(change.Path.String()) }
	others := slices.DeleteFunc(slices.Clone(changes), func(change diff.Change) bool {
		return isLabel(change) || permissions.Replace(change.Path.String()) || named && strings.HasSuffix(change.Path.String(), ".image")
	})
	switch {
	case len(others) == 0:
		if !named && slices.ContainsFunc(changes, isLabel) {
			p.relabelled++
		}
	case isCRD(key):
		p.types.add(s)
	case s.before != nil:
		p.changed = append(p.changed, key)
	case !named:
		p.created = append(p.created, key)
	}
}

// versions returns the heading, with the versions that change.
func (c Change) versions() string {
	var changes []string
	for _, v := range [][3]string{{"version", c.From.Source, c.To.Source}, {"app version", c.From.App, c.To.App}} {
		if v[1] != "" && v[2] != "" && v[1] != v[2] {
			changes = append(changes, " "+v[0]+" "+v[1]+" -> "+v[2])
		}
	}
	return heading + ":" + strings.Join(changes, ",")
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
