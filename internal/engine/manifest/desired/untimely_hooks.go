package desired

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// untimelyEvents are the events of hooks that clean up or undo, in the words of Helm and of Argo CD.
var untimelyEvents = []string{
	"pre-delete", "post-delete", "pre-rollback", "post-rollback",
	"PreDelete", "PostDelete", "SyncFail",
}

// refuseUntimelyHook returns an error for a regular Job or Pod that is only meant for a deletion or a failure. The apply
// would run it against the living application.
func refuseUntimelyHook(want *component.Want) error {
	if want.Hook != nil || !want.IsTask() || want.IsPatch() {
		return nil
	}

	annotations := want.Object.GetAnnotations()
	listed := annotations["helm.sh/hook"] + "," + annotations["argocd.argoproj.io/hook"]
	events := strings.Fields(strings.ReplaceAll(listed, ",", " "))
	isOtherEvent := func(event string) bool {
		return !slices.ContainsFunc(untimelyEvents, func(untimely string) bool { return strings.EqualFold(untimely, event) })
	}
	if len(events) == 0 || slices.ContainsFunc(events, isOtherEvent) {
		return nil
	}

	return &fault.ObjectError{
		ID:     want.ID,
		Origin: want.Origin,
		Title:  "Hook would run at the wrong time",
		Err:    fmt.Errorf("it is a %s hook, but the apply would run it now, as a regular object", events[0]),
		Advice: "Remove it from the source, or with a patch in post_build that has $patch: delete. " +
			"To run it in a destroy, put it in a chart with helm.sh/hook: pre-delete or post-delete.",
	}
}
