package check

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// refuseRemovalsByUnreadFiles returns an error for each file that the rendering could not use, and that may contain
// an object which would leave the component.
//
// An object counts even if it no longer exists, as a Job that has expired. It may be all that is left of a file that
// is cut off.
func (f *findings) refuseRemovalsByUnreadFiles() (problems []error) {
	for _, file := range f.request.Preview.Desired.Rendered.Unread {
		removals := f.removalsNowOrLater()
		at := slices.IndexFunc(removals, func(removal *record.Removal) bool {
			applied, _ := object.DecodeCanonical(removal.Item.Planned) // An object that was never applied has no text.
			return file.MayContain(removal.Item.ID, applied)
		})
		if at < 0 {
			continue
		}

		problems = append(problems, &fault.ObjectError{
			ID:    removals[at].Item.ID,
			Title: "A file that cannot be read would remove an object",
			Err: fmt.Errorf("the object is no longer among the manifests, but it may be in a file with a mistake. %s",
				file.Problem),
			Advice: "Correct that file. If it is not a manifest, or you no longer need its objects, " +
				"delete it or add .off to its name.",
		})
	}
	return problems
}
