package judge

import (
	"path"
	"strings"
)

// ID identifies an object. Namespace is empty for a cluster-scoped object, and can be for a custom resource,
// whose key in a plan follows its manifest.
type ID struct{ Kind, Group, Namespace, Name string }

// ParseID reads a key such as "Deployment.apps/shop/web".
func ParseID(key string) (id ID, ok bool) {
	parts := strings.Split(key, "/")
	if len(parts) < 2 || len(parts) > 3 {
		return ID{}, false
	}
	id.Kind, id.Group, _ = strings.Cut(parts[0], ".")
	id.Name = parts[len(parts)-1]
	if len(parts) == 3 {
		id.Namespace = parts[1]
	}
	return id, true
}

func (id ID) String() string {
	return strings.Replace(strings.TrimSuffix(id.Kind+"."+id.Group, ".")+"/"+id.Namespace+"/"+id.Name, "//", "/", 1)
}

// is reports whether two IDs can mean the same object.
func (id ID) is(other ID) bool { return id.Group == other.Group && id.isNamed(other) }

// isNamed is like is for the names of an overview, which have no group.
func (id ID) isNamed(other ID) bool {
	sameNamespace := id.Namespace == other.Namespace || id.Namespace == "" || other.Namespace == ""
	return id.Kind == other.Kind && (mayBe(id.Name, other.Name) || mayBe(other.Name, id.Name)) && sameNamespace
}

// isListedAs reports whether an entry of object_list names an object.
func (id ID) isListedAs(entry ID) bool {
	isSame := id.Group == entry.Group && id.Kind == entry.Kind && id.Namespace == entry.Namespace
	return isSame && mayBe(entry.Name, id.Name)
}

// mayBe reports whether a printed name can stand for another. A warning masks a word of a name that is also a password.
func mayBe(printed, name string) bool {
	// A generated Secret has a star for its hash of ten characters.
	if stem, hasStar := strings.CutSuffix(printed, "-*"); hasStar && len(name) == len(stem)+11 {
		return strings.HasPrefix(name, stem+"-")
	}
	if !strings.Contains(printed, maskedWord) {
		return printed == name
	}
	matches, _ := path.Match(strings.ReplaceAll(printed, maskedWord, "?*"), name)
	return matches
}
