package session

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// lifecycleVerbs are those that the provider uses to install, refresh, update, roll back and destroy an object.
var lifecycleVerbs = []string{"get", "list", "watch", "create", "update", "patch", "delete"}

// Scope is a resource in a namespace, or in the cluster if Namespace is empty.
type Scope struct {
	Resource  schema.GroupResource
	Namespace string
}

// Grant lists the permissions that a user lacks to manage the objects of a component. An error uses it to print all
// kubectl commands at once, so that the user has to ask an administrator only once.
type Grant struct {
	Component, User string
	// Served has the scopes to grant. It is false for a kind that the cluster does not serve yet.
	Served map[Scope]bool
}

// grantedError is a refusal that a [Grant] ends.
type grantedError struct {
	error
	grant Grant
}

func (e grantedError) Unwrap() error { return e.error }

// Solves wraps the error of a refused request, so that [GrantAdvice] returns the commands of this grant for it.
func (g Grant) Solves(err error) error { return grantedError{err, g} }

// advice returns the commands that create one role for each namespace, and one for the kinds without a namespace.
func (g Grant) advice() string {
	byNamespace := map[string][]Scope{}
	for scope := range g.Served {
		byNamespace[scope.Namespace] = append(byNamespace[scope.Namespace], scope)
	}

	lines := []string{"An administrator can grant the permissions to manage all refused kinds with these commands:"}
	for _, namespace := range slices.Sorted(maps.Keys(byNamespace)) {
		lines = append(lines, g.commands(namespace, byNamespace[namespace])...)
	}
	return strings.Join(lines, "\n  ")
}

// commands returns two kubectl commands, which create a Role for the scopes and bind it to the user. With an empty
// namespace, it is a ClusterRole.
func (g Grant) commands(namespace string, scopes []Scope) []string {
	slices.SortFunc(scopes, func(a, b Scope) int { return strings.Compare(a.Resource.String(), b.Resource.String()) })
	var resources []string
	for _, scope := range scopes {
		resources = append(resources, scope.Resource.String())
	}

	// A later version of the chart can need another role, which must not collide with this one.
	sum := sha256.Sum256(fmt.Append(nil, g.User, resources))
	name := fmt.Sprintf("component-%s-%x", g.Component, sum[:3])

	kubectl := "kubectl"
	kind := "ClusterRole"
	if namespace != "" {
		kubectl = "kubectl -n " + namespace
		kind = "Role"
	}
	role := strings.ToLower(kind)

	create := fmt.Sprintf("%s create %s %s --verb=%s --resource=%s",
		kubectl, role, name, strings.Join(lifecycleVerbs, ","), strings.Join(resources, ","))
	hasUnservedKind := slices.ContainsFunc(scopes, func(scope Scope) bool { return !g.Served[scope] })
	if hasUnservedKind {
		// "kubectl create role" refuses a resource whose CRD the component has yet to install.
		create = fmt.Sprintf("echo '%s' | %s create -f -", roleManifest(kind, name, scopes), kubectl)
	}

	bind := fmt.Sprintf("%[1]s create %[2]sbinding %[3]s --%[2]s=%[3]s --user='%[4]s'", kubectl, role, name, g.User)
	return []string{create, bind}
}

// roleManifest returns the JSON of a Role or ClusterRole that allows lifecycleVerbs on the scopes.
func roleManifest(kind, name string, scopes []Scope) []byte {
	var rules []rbacv1.PolicyRule
	for _, scope := range scopes {
		rules = append(rules, rbacv1.PolicyRule{
			Verbs:     lifecycleVerbs,
			APIGroups: []string{scope.Resource.Group},
			Resources: []string{scope.Resource.Resource},
		})
	}

	// Marshal cannot fail, because the manifest has only strings.
	manifest, _ := json.Marshal(map[string]any{
		"apiVersion": rbacv1.SchemeGroupVersion.String(),
		"kind":       kind,
		"metadata":   map[string]string{"name": name},
		"rules":      rules,
	})
	return manifest
}
