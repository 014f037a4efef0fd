package cluster

import (
	"errors"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// ErrSilent says that a request for a custom type got no answer in time, as when its conversion webhook
// accepts connections and never answers. Its reason is [Webhook].
var ErrSilent = errors.New("the API server did not answer for this kind")

// errUndiscovered says that an aggregated API server does not tell its types.
var errUndiscovered = errors.New("does not answer")

// IsUndiscovered reports whether an error says that the types of an API group are not known.
func IsUndiscovered(err error) bool { return errors.Is(err, errUndiscovered) }

// IsUnreadable reports whether an error says that the API server answers, but cannot serve one type now. For example,
// the type's conversion webhook or aggregated API server is down. A failed discovery only counts if it has no other
// reason, such as an unreachable cluster or a missing permission.
func IsUnreadable(err error) bool {
	reason := ReasonOf(err)
	return reason == Webhook || reason == Transient || (reason == Other && IsUndiscovered(err))
}

// IsConversionFailure reports whether an error says that the conversion webhook of a type has failed.
func IsConversionFailure(err error) bool {
	var status apierrors.APIStatus
	return errors.As(err, &status) && strings.Contains(status.Status().Message, conversionFailed)
}

// conversionFailed is in the API server's messages about conversion webhooks.
const conversionFailed = "conversion webhook for "
