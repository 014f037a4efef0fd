package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

var (
	topicRecreated = &topic{
		title:    "{n} {object|objects} of component {component} will be deleted and recreated",
		complete: true,
	}
	topicClaimsGrow = &topic{
		title:   "{n} {PVC|PVCs} of component {component} will grow",
		closing: " Volumes cannot shrink again. Some storage drivers enlarge the file system only when the pod restarts.",
	}
	topicClaimsStay = &topic{
		title:   "{n} {PVC|PVCs} of component {component} will keep {its|their} size",
		closing: " Only new PVCs get the size of the template. Volumes cannot shrink, and the update policy recreate does not enlarge them.",
	}
)

// Recreated says why an object is deleted and recreated.
func Recreated(change *decide.Change, s decide.Situation) []Notice {
	switch {
	case change.Action != decide.Recreate:
		return nil
	case change.Immutable && send.KeepsPods(change):
		return noticeOf(topicRecreated, fmt.Sprintf(" %s   an immutable field changes; its pods and PVCs stay", change.ID))
	case change.Immutable && loss.IsUnbound(change.Live):
		return noticeOf(topicRecreated, fmt.Sprintf(" %s   an immutable field changes; it has never been bound, and holds no data", change.ID))
	case change.Immutable:
		return noticeOf(topicRecreated, fmt.Sprintf(" %s   an immutable field changes", change.ID))
	}
	return noticeOf(topicRecreated, fmt.Sprintf(" %s   %s", change.ID, whyRecreated(s)))
}

// whyRecreated says why an object of ours with update-policy recreate is due.
func whyRecreated(s decide.Situation) string {
	switch {
	case s.LiveDigest == s.Digest && s.Drifted:
		return "it was changed outside Terraform"
	case s.FailedJob:
		return "it failed"
	case s.LiveDigest != s.Digest && (s.Drifted || s.Policies.Reconcile != component.ReconcileOnObjectOrComponentChange):
		return "its manifest changes"
	case s.LiveDigest != s.Digest:
		return "it runs again whenever the component changes, because its reconcile policy is on-object-or-component-change"
	default:
		return "its reapply interval has passed"
	}
}

// Claims says what happens to the claims of a StatefulSet whose templates get other sizes.
func Claims(claims []send.Claim) []Notice {
	var notices []Notice
	for _, claim := range claims {
		if claim.Grows {
			notices = append(notices, noticeOf(topicClaimsGrow, fmt.Sprintf(" %s   %s -> %s", claim.ID, claim.Size, claim.Asked))...)
		} else {
			notices = append(notices, noticeOf(topicClaimsStay, fmt.Sprintf(" %s   %s instead of %s", claim.ID, claim.Size, claim.Asked))...)
		}
	}
	return notices
}
