package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/stored"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

var (
	topicCRDHeldBack = &topic{
		title: "{n} {CRD|CRDs} of component {component} will stay as in the cluster",
		closing: " A CRD from crds/ is not applied if it removes fields or versions that are in use. The apply keeps the live CRD, " +
			"although the plan shows the chart's CRD. To replace it anyway, migrate the objects, and apply the chart's file with:\n" +
			"   kubectl apply --server-side --force-conflicts",
		complete: true,
	}
	topicStoredObjectsUnfit = &topic{
		title: "{n} {CRD|CRDs} of component {component} will no longer fit {its|their} stored objects",
		closing: " Values of removed fields disappear immediately. The API server can refuse changes to invalid objects. " +
			`Correct the objects and their manifests first. To turn off this check, add "stored_objects" to skip_checks.`,
		complete: true,
	}
	topicInstancesUnchecked = &topic{
		title:   "Stored objects of {n} {CRD|CRDs} of component {component} were not all checked",
		closing: ` These objects may lose values or become invalid. To turn off this check, add "stored_objects" to skip_checks.`,
	}
)

// CRDHeldBack says why a CRD keeps its live content.
func CRDHeldBack(change *decide.Change, report stored.Report) []Notice {
	return noticeAboutStoredObjects(topicCRDHeldBack, change, report.Obstacles())
}

// StoredObjects names the objects that lose a value, become invalid or lose their version when a CRD
// changes. It also says if some were not checked.
func StoredObjects(change *decide.Change, report stored.Report) []Notice {
	notices := noticeAboutStoredObjects(topicStoredObjectsUnfit, change, report.Lines())
	if report.Unchecked != "" {
		line := fmt.Sprintf(" %s   %s", change.ID, report.Unchecked)
		notices = append(notices, noticeOf(topicInstancesUnchecked, line)...)
	}
	return notices
}

// noticeAboutStoredObjects returns a notice that lists stored objects below their CRD, or nothing if there are none.
func noticeAboutStoredObjects(about *topic, change *decide.Change, instances []string) []Notice {
	return noticeOf(about, blockOf(change.ID.String(), phrase.Indented("     ", FirstObjects(instances)))...)
}

// maxListedInstances is the number of stored objects that a message lists for one CRD.
const maxListedInstances = 20

// FirstObjects shortens a list with a line for each stored object.
func FirstObjects(lines []string) []string {
	more := len(lines) - maxListedInstances
	if more <= 0 {
		return lines
	}
	return append(lines[:maxListedInstances:maxListedInstances],
		fmt.Sprintf("and %d more %s", more, phrase.Plural(more, "object", "objects")))
}
