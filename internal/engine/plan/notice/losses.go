package notice

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

var lossTopics = map[preview.Cause]topic{
	preview.Deletion: topicDataDeleted, preview.Recreation: topicEmptied, preview.Purge: topicDataPurged,
	preview.Update: topicDataReclaimed, preview.MayUpdate: topicDataAtRisk,
}

// Losses names the data that an apply or a deletion destroys.
func Losses(losses preview.Losses) []Notice {
	var notices []Notice
	for _, lost := range distinct(losses) {
		line := " " + lost.ID.String()
		switch kind := lost.ID.GroupKind(); {
		case lost.ID != lost.Holder:
			line += "   of " + lost.Holder.String()
		case kind == object.NamespaceKind:
			line += "   with all objects in it"
		case kind == crd.Kind:
			line += "   with all its instances"
		}
		notices = append(notices, noticeOf(lossTopics[lost.Cause], line)...)
	}
	return notices
}

// distinct sorts losses, and keeps the first one of each object.
func distinct(losses preview.Losses) preview.Losses {
	losses = slices.Clone(losses)
	slices.SortStableFunc(losses, func(a, b preview.Loss) int { return cmp.Compare(a.ID.String(), b.ID.String()) })
	return slices.CompactFunc(losses, func(a, b preview.Loss) bool { return a.ID == b.ID })
}

// DataWarning returns a warning about the objects with data, for a plan whose manifests are not
// known yet.
func DataWarning(p *record.Prior, c component.Component) (fault.Warning, bool) {
	var lines []string
	for _, lost := range distinct(preview.PossibleLosses(p, c.Defaults.Delete)) {
		line := " " + lost.ID.String()
		switch {
		case lost.Cause == preview.MayUpdate && lost.ID != lost.Holder:
			line += "   if " + lost.Holder.String() + " gets fewer replicas"
		case lost.Cause != preview.Deletion && lost.ID == lost.Holder:
			line += "   if it gets the reclaim policy Delete"
		case lost.ID != lost.Holder:
			line += "   of " + lost.Holder.String()
		case p.Changes[lost.ID.String()] == record.ChangePresent:
			line += "   if it must still be absent"
		}
		lines = append(lines, line)
	}
	objects := fault.Plural(len(lines), "this object, it is deleted with its", "these objects, they are deleted with their")
	return fault.Warning{
		Title: fmt.Sprintf("Component %s may lose data", c),
		Lines: append(lines, " The manifests are known only at apply. If they no longer contain "+objects+" data. "+
			"To prevent that, first apply delete_policy = \"Orphan\", or the annotation delete-policy: orphan."),
	}, len(lines) > 0
}
