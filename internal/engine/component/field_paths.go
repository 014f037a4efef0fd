package component

import (
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// FieldPaths select fields of objects. Each key is a pattern for the ids of objects as the plan
// prints them. In it, "*" matches any characters except a slash; "*" alone matches every object.
// The values are JSON pointers, in which "*" matches every key or index.
//
// Ignored annotations and labels become pointers to ignored fields. The provider does that for a
// manifest when it is rendered, and for a live object when it is compared. So one mechanism decides
// which fields belong to others.
type FieldPaths map[string][]string

// Of returns the pointers for an object. keys are the ways to write its ID; see [Component.Spellings].
func (p FieldPaths) Of(keys ...string) []string {
	var pointers []string
	for _, pattern := range slices.Sorted(maps.Keys(p)) {
		if MatchesID(pattern, keys...) {
			pointers = append(pointers, p[pattern]...)
		}
	}
	return pointers
}

// MatchesID reports whether a pattern of [FieldPaths] matches one of the spellings of an id.
func MatchesID(pattern string, keys ...string) bool {
	return slices.ContainsFunc(keys, func(key string) bool {
		matched, _ := path.Match(pattern, key)
		// For path.Match, "*" matches no slash, so it would match no ID.
		return matched || pattern == "*"
	})
}

// Spellings returns the ways in which a user may write the ID of an object, beginning with key, its name in plans. A
// custom resource in the namespace of the component's objects can be named with and without that namespace. Its key
// has one only if its manifest or the component's own CRD says so.
func (c Component) Spellings(key string) []string {
	id, err := object.ParseID(key)
	switch {
	case err != nil, object.IsBuiltin(id.Group):
		// The scope of a built-in kind is known without the cluster, so its key always has the namespace if there is
		// one.
		return []string{key}
	case id.Namespace == "":
		id.Namespace = c.ObjectNamespace()
	case id.Namespace == c.ObjectNamespace():
		id.Namespace = ""
	default:
		// Another namespace must always be named.
		return []string{key}
	}
	return []string{key, id.String()}
}

// CheckFieldPath reports what is wrong with a pattern of ids or a pointer.
func CheckFieldPath(pattern, pointer string) error {
	if err := CheckIDPattern(pattern); err != nil {
		return err
	}
	return jsonvalue.CheckPointer(pointer)
}

// CheckIDPattern reports what is wrong with a pattern of ids.
func CheckIDPattern(pattern string) error {
	// Match is only called to check the syntax of the pattern.
	if _, err := path.Match(pattern, ""); err != nil || pattern == "" {
		return fmt.Errorf("%q is not a pattern for object ids, such as Deployment.apps/*/web", pattern)
	}
	return nil
}

// IsIdentifying reports whether a pointer may lead to a field that identifies the object. Such
// fields cannot be left to others.
func IsIdentifying(pointer string) bool {
	return slices.ContainsFunc(identifyingFields, func(field string) bool {
		// The pointer can have wildcards, as in /metadata/*.
		ok, _ := path.Match(pointer, field)
		return ok
	})
}

// identifyingFields are the pointers to the fields that identify an object.
var identifyingFields = []string{"/apiVersion", "/kind", "/metadata", "/metadata/name", "/metadata/namespace"}
