package session

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// permissionError says that the provider cannot work until its user gets a permission.
type permissionError struct{ error }

func (e permissionError) Unwrap() error { return e.error }

// MissingPermission returns the error of an operation that lacks a permission.
func MissingPermission(err error) error {
	return &fault.ComponentError{Title: "Missing permission", Err: permissionError{err}}
}

// ErrUnidentified says that the user needs either a permission or cluster_id.
var ErrUnidentified = errors.New("the provider identifies a cluster by its namespace kube-system, and has no permission to read that " +
	"namespace")

// IsUnusable reports whether an error says that the cluster does not answer, or does not admit the user. The
// run may still create the cluster, or grant the access.
func IsUnusable(err error) bool {
	_, lacksPermission := errors.AsType[permissionError](err)
	if lacksPermission || errors.Is(err, ErrUnidentified) {
		return true
	}

	// ConnectionError wraps these two causes in an AbortedError. It also wraps others, such as an internal error.
	aborted, ok := errors.AsType[*fault.AbortedError](err)
	return ok && (cluster.IsUnreachable(aborted) || cluster.ReasonOf(aborted) == cluster.Unauthorized)
}

// refusedRequest matches the words with which the API server refuses a request for lack of a permission.
var refusedRequest = regexp.MustCompile(
	`User "([^"'\\]+)" cannot (\w+) resource "([\w.-]+(?:/[\w-]+)?)" in API group "([\w.-]*)"(?: in the namespace "([\w-]+)")?`)

// Refusal is a request that lacks a permission. The resource of its scope includes a subresource, as in a role.
type Refusal struct {
	User, Verb string
	Scope
}

// RefusalOf returns the request whose refusal has caused an error. ok is false if the error does not name one, as when
// an admission webhook has forbidden the request.
func RefusalOf(err error) (_ Refusal, ok bool) {
	if cluster.ReasonOf(err) != cluster.Forbidden {
		return Refusal{}, false
	}
	return RefusalIn(cluster.Message(err, false))
}

// RefusalIn is [RefusalOf] for the words of the API server.
func RefusalIn(message string) (_ Refusal, ok bool) {
	match := refusedRequest.FindStringSubmatch(message)
	if match == nil {
		return Refusal{}, false
	}
	scope := Scope{Resource: schema.GroupResource{Resource: match[3], Group: match[4]}, Namespace: match[5]}
	return Refusal{User: match[1], Verb: match[2], Scope: scope}, true
}

// GrantAdvice returns the commands that grant the permission whose lack has caused an error. It is empty if the
// error does not name one.
func GrantAdvice(err error) string {
	if granted, ok := errors.AsType[grantedError](err); ok {
		// The apply has collected the refusals of several kinds, so one set of commands covers them all.
		return granted.grant.advice()
	}

	refusal, ok := RefusalOf(err)
	if !ok {
		return ""
	}

	// kubectl wants the group before the subresource, as in "deployments.apps/scale".
	plural, subresource, _ := strings.Cut(refusal.Resource.Resource, "/")
	resource := path.Join(schema.GroupResource{Resource: plural, Group: refusal.Resource.Group}.String(), subresource)

	role := "clusterrole"
	namespaceFlag := ""
	if refusal.Namespace != "" {
		role = "role"
		namespaceFlag = " -n " + refusal.Namespace
	}

	roleName := refusal.Verb + "-" + plural
	return fmt.Sprintf("An administrator can grant the permission with these commands:\n"+
		"  kubectl%[1]s create %[2]s %[3]s --verb=%[4]s --resource=%[5]s\n"+
		"  kubectl%[1]s create %[2]sbinding %[3]s --%[2]s=%[3]s --user='%[6]s'",
		namespaceFlag, role, roleName, refusal.Verb, resource, refusal.User)
}
