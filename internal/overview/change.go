package overview

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Change is what configuration and state tell about an apply. A key is the ID of an object in the plan,
// such as "Deployment.apps/shop/web".
type Change struct {
	// Namespace is that of the component. Names in the overview leave it out.
	Namespace string
	// Counts is the attribute "summary", such as "2 to update". It is empty if that is not known.
	Counts string
	// CreatesNamespaces means that the apply creates the missing namespaces of objects.
	CreatesNamespaces bool
	// From and To are the versions of the source.
	From, To Version
	// Before and After are the objects by key, as the attribute "objects" has them. Before is nil for a create.
	Before, After map[string]string
	// Unknown holds the keys of the objects whose content is known only at apply.
	Unknown map[string]bool
	// Entries are the entries of the attribute "changes" that this apply sets.
	Entries map[string]string
	// Deleted and Staying are the sorted keys of the objects that leave the component.
	Deleted, Staying []string
	// WithoutPods holds the keys of the workloads that are purged or stopped, although their replicas do not say so.
	WithoutPods map[string]bool
	// Unmasked holds the workloads whose replicas or strategies are masked, with these values. Only [Change.Downtime] may read them.
	Unmasked map[string]Workload
	// Planned is the overview of a saved plan, if it has one. Its lines about downtime are quoted, because the
	// plan lacks WithoutPods, Unmasked and the objects with generated values.
	Planned string
	// Hooks are the hooks that run, in their order.
	Hooks []Hook
	// Schemas says how the schemas of CRDs change, by key and API version. The objects only have their digests.
	Schemas map[string]map[string]Schema
	// LongTexts are the texts that may be printed instead of their digests, by digest.
	LongTexts map[string]string
	// Withheld says what looks like a password in the new long texts, by digest.
	Withheld map[string]string
	// Privacy says what is not printed of the object with a key.
	Privacy func(key string) diff.Privacy
}

// Workload is the content of a workload before and after an apply.
type Workload struct{ Before, After map[string]any }

// Version is the revision of a source, and the appVersion of a chart. Either can be empty.
type Version struct{ Source, App string }

// Hook is one object of a Helm hook.
type Hook struct{ Event, Key string }

// Keys returns the sorted keys of the objects that are new, differ, are unknown, or leave the component.
func (c Change) Keys() []string {
	keys := slices.DeleteFunc(slices.Collect(maps.Keys(c.After)), func(key string) bool {
		return c.Before[key] == c.After[key] && !c.Unknown[key]
	})
	keys = slices.Concat(keys, c.Deleted, c.Staying)
	slices.Sort(keys)
	return slices.Compact(keys)
}

// Postponed returns the sorted keys of the objects that leave the component now, but stay while pods may read them.
func (c Change) Postponed() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c.Entries)), func(key string) bool {
		return !ParseEntry(c.Entries[key]).Verb.Postpones()
	})
}

// states is one object before and after the apply, with its secrets covered. A side is nil if the object
// does not exist.
type states struct {
	key           string
	before, after any
	noValues      bool
}

func (c Change) statesOf(key string) states {
	privacy := c.Privacy(key)
	return states{
		key:      key,
		before:   privacy.Cover(jsonvalue.Object(c.Before[key])),
		after:    privacy.Cover(jsonvalue.Object(c.After[key])),
		noValues: privacy.NoValues,
	}
}

// verb says what happens to a part of the object, without its values.
func (s states) verb() string { return diff.Change{Before: s.before, After: s.after}.Verb() }

// plain returns a value without quotes. A secret gives its placeholder, and nil an empty text.
func plain(value any) string {
	if text, ok := value.(string); ok || value == nil {
		return text
	}
	return diff.JSON(value)
}

// id is a key in its parts.
type id struct{ kind, group, namespace, name string }

func idOf(key string) id {
	var o id
	o.kind, o.name, _ = strings.Cut(key, "/")
	o.kind, o.group, _ = strings.Cut(o.kind, ".")
	if namespace, name, ok := strings.Cut(o.name, "/"); ok {
		o.namespace = namespace
		o.name = name
	}
	return o
}

// isWorkload reports whether an object is a pod, or has a built-in kind that runs pods.
func isWorkload(key string) bool {
	group := idOf(key).group
	return group == "apps" || group == "batch" || groupKindOf(key) == "Pod"
}

// name returns the short name of an object, such as "Deployment web".
func (c Change) name(key string) string {
	o := idOf(key)
	if isCRD(key) {
		o.kind = "CRD"
	}
	if o.namespace != "" && o.namespace != c.Namespace {
		o.name = o.namespace + "/" + o.name
	}
	return o.kind + " " + o.name
}

// names returns the short names of objects. A kind is left out where it repeats.
func (c Change) names(keys []string) []string {
	names := make([]string, len(keys))
	for i, key := range keys {
		names[i] = c.name(key)
		if i > 0 && idOf(keys[i-1]).kind == idOf(key).kind {
			_, names[i], _ = strings.Cut(names[i], " ")
		}
	}
	return names
}
