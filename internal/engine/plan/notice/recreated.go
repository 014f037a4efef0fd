package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

var (
	topicRecreated = &topic{
		title:    "{n} {object|objects} of component {component} will be deleted and recreated",
		complete: true,
	}
	topicPVCsGrow = &topic{
		title:   "{n} {PVC|PVCs} of component {component} will grow",
		closing: " Volumes cannot shrink again. Some storage drivers enlarge the file system only when the pod restarts.",
	}
	topicPVCsStay = &topic{
		title:   "{n} {PVC|PVCs} of component {component} will keep {its|their} size",
		closing: " Only new PVCs get the size of the template. Volumes cannot shrink, and the update policy recreate does not enlarge them.",
	}
)

const leftByHelm = "it is a finished Helm hook without an owner, and the hook runs again"

// ReplacedLeftoverHooks names the finished hooks that are replaced. An apply repeats that, because the approved plan may not have
// known its objects.
func ReplacedLeftoverHooks(changes []*decide.Change) (notices []Notice) {
	for _, change := range changes {
		if change.ReplacesLeftover() {
			notices = append(notices, Recreated(change, decide.Situation{})...)
		}
	}
	return notices
}

// Recreated says why an object is deleted and recreated. It is silent about what the manifests ask for, such as a hook
// that runs again, unless the object can hold data.
func Recreated(change *decide.Change, s decide.Situation) []Notice {
	var why string
	hasData := loss.IsData(change.ID.GroupKind())

	// The first reason that applies is printed. A leftover comes first, because it is a hook, which the second case
	// would pass over. The update policy comes last, because the other reasons say more.
	switch {
	case change.ReplacesLeftover():
		why = leftByHelm
	case change.Action() != decide.Recreate, change.Hook != nil && !hasData:
		return nil
	case change.IsImmutable() && send.KeepsPods(change):
		why = "an immutable field changes; its pods and PVCs stay"
	case change.IsImmutable() && hasData: // Of these kinds, only an unbound PVC is recreated for that reason.
		why = "an immutable field changes; it has never been bound, and holds no data"
	case change.IsImmutable():
		why = "an immutable field changes"
	case s.LiveDigest == s.Digest && s.Drifted && !s.Respelled:
		// The manifest is the one that was applied, so the difference comes from the cluster. Respelled is the
		// exception: a variable has gone from, say, false to off, which changes a string but not the digest.
		why = "it was changed outside Terraform"
	case s.FailedJob:
		why = "it failed"
	case hasData:
		why = "its update policy is recreate"
	default:
		return nil
	}

	return noticeOf(topicRecreated, fmt.Sprintf(" %s   %s", change.ID, why))
}

// ResizedPVCs says what happens to the PVCs of a StatefulSet whose templates get other sizes.
func ResizedPVCs(pvcs []send.ResizedPVC) []Notice {
	var notices []Notice
	for _, pvc := range pvcs {
		if pvc.Grows {
			notices = append(notices, noticeOf(topicPVCsGrow,
				fmt.Sprintf(" %s   %s -> %s", pvc.ID, pvc.Size, pvc.Asked))...)
		} else {
			notices = append(notices, noticeOf(topicPVCsStay,
				fmt.Sprintf(" %s   %s instead of %s", pvc.ID, pvc.Size, pvc.Asked))...)
		}
	}
	return notices
}
