package session

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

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
	if _, lacks := errors.AsType[permissionError](err); lacks || errors.Is(err, ErrUnidentified) {
		return true
	}
	aborted, ok := errors.AsType[*fault.AbortedError](err)
	return ok && (cluster.IsUnreachable(aborted) || cluster.ReasonOf(aborted) == cluster.Unauthorized)
}

// refusedRequest matches the words with which the API server refuses a request for lack of a permission.
var refusedRequest = regexp.MustCompile(
	`User "([^"'\\]+)" cannot (\w+) resource "([\w.-]+)(/[\w-]+)?" in API group "([\w.-]*)"(?: in the namespace "([\w-]+)")?`)

// GrantAdvice returns the commands that grant the permission whose lack has caused an error. It is empty if the
// error does not name one.
func GrantAdvice(err error) string {
	match := refusedRequest.FindStringSubmatch(cluster.Message(err, false))
	if match == nil || cluster.ReasonOf(err) != cluster.Forbidden {
		return ""
	}
	user, verb, resource, role, scope := match[1], match[2], strings.TrimSuffix(match[3]+"."+match[5], ".")+match[4], "clusterrole", ""
	if match[6] != "" {
		role, scope = "role", " -n "+match[6]
	}
	name := verb + "-" + match[3]
	return fmt.Sprintf("An administrator can grant the permission with these commands:\n"+
		"  kubectl%[1]s create %[2]s %[3]s --verb=%[4]s --resource=%[5]s\n"+
		"  kubectl%[1]s create %[2]sbinding %[3]s --%[2]s=%[3]s --user='%[6]s'", scope, role, name, verb, resource, user)
}
