package cluster

import (
	"regexp"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// LacksDryRun reports whether an aggregated API server or a webhook refuses a request only because it is a dry run.
func LacksDryRun(err error) bool {
	return apierrors.IsBadRequest(err) && noDryRun.MatchString(Message(err, false))
}

// noDryRun matches refusals such as: admission webhook "x" does not support dry run.
var noDryRun = regexp.MustCompile(`(?i)not support dry[ -]?run|dry[ -]?run is not supported`)
