package overview

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// builtInNamespaces exist in every cluster.
var builtInNamespaces = []string{"default", "kube-node-lease", "kube-public", "kube-system"}

// namespaceLines names the namespaces that the component begins to use, but does not contain. Only the cluster
// knows whether they exist.
func (c Change) namespaceLines() []string {
	used := map[string]bool{}
	for key := range c.After {
		// A patch needs an existing object, so its namespace exists.
		if c.CreatesNamespaces && c.Entries[key].Verb != Patched {
			used[parseKey(key).namespace] = true
		}
	}
	// A namespace that had objects before is not new.
	for key := range c.Before {
		delete(used, parseKey(key).namespace)
	}

	// The provider stores its data about a component in a Secret in the component's namespace. So a new component needs
	// that namespace, whatever missing_namespaces_policy says, and an existing one has it.
	used[c.Namespace] = c.Before == nil
	for _, key := range c.adoptedKeys() {
		if hasReliableNamespace(key) {
			delete(used, parseKey(key).namespace) // An object exists in it already.
		}
	}

	names := slices.DeleteFunc(slices.Sorted(maps.Keys(used)), func(name string) bool {
		_, contained := c.After["Namespace/"+name]
		// The empty name is that of cluster-scoped objects. A Namespace in the manifests is listed as an object.
		return !used[name] || name == "" || contained || slices.Contains(builtInNamespaces, name)
	})
	if len(names) == 0 {
		return nil
	}
	return []string{joinFitting(phrase.Indented("Namespace ", names), listWidth) + ": created if missing"}
}

// hasReliableNamespace reports whether an object is certainly in the namespace that its key names. That holds for
// built-in API groups, which include all without a dot. The key of a custom resource follows its manifest, and charts
// also give namespaces to cluster-scoped objects.
func hasReliableNamespace(key string) bool {
	group := parseKey(key).group
	return !strings.Contains(group, ".") || group == rbacGroup || group == "networking.k8s.io"
}
