package fault

import (
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Culprit is the first object that has failed. Reason is one word of Kubernetes, such as "CrashLoopBackOff".
// It is never a log, a value or a message, because the record, events and chats keep it.
type Culprit struct {
	ID     object.ID
	Reason string
}

// String returns a line such as "Deployment shop: CrashLoopBackOff".
func (c Culprit) String() string { return c.ID.Kind + " " + c.ID.Name + ": " + c.Reason }

// Cause returns one line that explains a failure, for those who no longer have the output of its run. Without a
// reason from Kubernetes, it consists of the titles of the problems; see [Headline].
func Cause(err error) string {
	if culprit := culpritOf(err); culprit.Reason != "" {
		return culprit.String()
	}
	return Headline(err)
}

// culpritOf returns the first object of a failure for which Kubernetes has given a reason.
func culpritOf(err error) Culprit {
	for _, problem := range object.Problems(err) {
		if notReady, ok := errors.AsType[*NotReadyError](problem); ok && notReady.Culprit.Reason != "" {
			return notReady.Culprit
		}

		// Otherwise, the API server may have refused a request about an object.
		reason := apierrors.ReasonForError(problem)
		if objectErr, ok := errors.AsType[*ObjectError](problem); ok && slices.Contains(serverReasons, reason) {
			return Culprit{ID: objectErr.ID, Reason: string(reason)}
		}
	}
	return Culprit{}
}

// serverReasons are the reasons that the API server itself gives. Others are not kept, because a webhook can put any
// text into that field.
var serverReasons = []metav1.StatusReason{
	metav1.StatusReasonInvalid, metav1.StatusReasonForbidden, metav1.StatusReasonBadRequest, metav1.StatusReasonConflict,
	metav1.StatusReasonAlreadyExists, metav1.StatusReasonNotFound, metav1.StatusReasonRequestEntityTooLarge,
	metav1.StatusReasonInternalError, metav1.StatusReasonServiceUnavailable, metav1.StatusReasonTimeout,
}
