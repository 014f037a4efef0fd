package send

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// yieldsDroppedFields returns a function that reports whether a manager loses the fields that leave the manifest.
// That is so for a tool such as Helm that has deployed an adopted object. With ssa-merge, such a tool keeps its
// fields.
func yieldsDroppedFields(s *session.Access, change *decide.Change) func(metav1.ManagedFieldsEntry) bool {
	return func(entry metav1.ManagedFieldsEntry) bool {
		return change.Policies.Update.Overrides() && observe.IsFormerTool(s, change.Live, entry)
	}
}

// FormerTools returns the names of the managers that lose the fields which leave the manifest.
func FormerTools(s *session.Access, change *decide.Change) []string {
	var managers []string
	for _, entry := range change.Live.GetManagedFields() {
		if yieldsDroppedFields(s, change)(entry) {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}

// removableFromFormerTools returns those fields of former tools that leave with the manifest. These are the ones that
// the component has applied and now drops, the maps and lists around them, and the rest of a dropped list item.
// A key that only such a tool has set in a map stays, and so does its map.
func (l leftovers) removableFromFormerTools(former *fieldpath.Set) *fieldpath.Set {
	others := l.heldByOthers.Difference(former)
	return fields.Filter(former, func(path fieldpath.Path) bool {
		// The list item around the field if the manifest lacks that item, or else the field itself.
		item := outermost(path, func(outer fieldpath.Path) bool {
			isListItem := outer[len(outer)-1].FieldName == nil
			return isListItem && !fields.HasAtOrBelow(l.manifestLeaves, outer)
		})
		return fields.HasAtOrBelow(l.dropped, item) && !fields.HasAtOrBelow(others, item)
	})
}

// isAccountAlias reports whether a field is a pod's serviceAccountName or its deprecated alias serviceAccount.
// Among the fields of a tool, an equal text alone proves no alias.
func isAccountAlias(path fieldpath.Path) bool {
	return strings.HasSuffix(strings.TrimSuffix(path.String(), "Name"), ".spec.serviceAccount")
}
