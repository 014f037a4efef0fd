package fault

import (
	"errors"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Headline returns the titles of an error's problems in one line. It adds the first object for which Kubernetes has
// given a reason, such as CrashLoopBackOff. It omits the texts of servers and manifests, which would be too long for
// an event.
func Headline(err error) string {
	var texts []string
	for _, problem := range object.Problems(err) {
		texts = append(texts, headlineOf(problem))
	}
	slices.Sort(texts)
	titles := phrase.Listed(slices.Compact(texts))

	if culprit := culpritOf(err); culprit.Reason != "" {
		return titles + ". Cause: " + culprit.String()
	}
	return titles
}

// headlineOf returns the title of one problem. Errors can wrap each other, so it tries the more specific types first.
func headlineOf(problem error) string {
	var notReady *NotReadyError
	var object *ObjectError
	var component *ComponentError
	switch {
	case errors.As(problem, &notReady):
		return notReady.Title()
	case errors.As(problem, &object):
		return object.ID.String() + ": " + object.Title
	case errors.As(problem, &component):
		return component.Title
	default:
		return "an error"
	}
}
