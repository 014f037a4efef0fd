package overview

import (
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// builtInNamespaces exist in every cluster.
var builtInNamespaces = []string{"default", "kube-node-lease", "kube-public", "kube-system"}

// namespaceLines names the namespaces that the component begins to use, but does not contain. Only the cluster
// knows whether they exist.
func (c Change) namespaceLines() []string {
	used := map[string]bool{}
	for key := range c.After {
		if c.CreatesNamespaces && ParseEntry(c.Entries[key]).Verb != Patched {
			used[idOf(key).namespace] = true
		}
	}
	for key := range c.Before {
		delete(used, idOf(key).namespace)
	}
	// The namespace of the component holds its record, so a create needs it under any policy.
	used[c.Namespace] = c.Before == nil
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(used)), func(name string) bool {
		_, contained := c.After["Namespace/"+name]
		return !used[name] || name == "" || contained || slices.Contains(builtInNamespaces, name)
	})
	if len(names) == 0 {
		return nil
	}
	return []string{fitting(phrase.Indented("Namespace ", names), width) + ": created if missing"}
}
