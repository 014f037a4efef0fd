package notice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// orphanedObjects returns a notice for each removed object that stays in the cluster. reasons says why, by key.
//
// The notice of a CRD gets its API group, so that [sumUpOrphanedCRDs] can print "12 CRDs of example.com" instead. That
// requires all removed CRDs of the group to stay for the same reason. Otherwise, that line could seem to include a
// deleted one.
func orphanedObjects(removals leave.Fates, reasons map[string]string) (notices []Notice) {
	reasonOfGroup := map[string]string{}
	mixed := map[string]bool{}
	for _, removal := range removals {
		group := definedGroup(removal.Item.ID)
		reason := reasons[removal.Item.Key]
		if other, seen := reasonOfGroup[group]; seen && other != reason {
			mixed[group] = true
		}
		reasonOfGroup[group] = reason
	}

	for _, removal := range removals {
		if reason, stays := reasons[removal.Item.Key]; stays {
			n := noticeAbout(topicStays, removal.Item.Key, reason)
			group := definedGroup(removal.Item.ID)
			if !mixed[group] {
				n.group = group
			}
			if removal.Action == leave.Spare {
				n.advice = cleanUpAdvice
			}
			if removal.IsLeft() {
				n.left = removal.Item.ID
			}
			notices = append(notices, n)
		}
	}
	return notices
}

// definedGroup returns the API group that a CRD defines. It is empty for other objects.
func definedGroup(id object.ID) (group string) {
	if id.GroupKind() == crd.Kind {
		_, group, _ = strings.Cut(id.Name, ".") // The name of a CRD is "plural.group".
	}
	return group
}

// sumUpOrphanedCRDs counts the CRDs that stay for the same reason. A line for each would push the lost data of a
// destroy off the screen. The count takes the place of its first CRD.
func sumUpOrphanedCRDs(notices []Notice) (all, _ []Notice) {
	groups := map[string][]string{}
	summed := map[string]bool{}
	for _, n := range notices {
		if n.group != "" {
			groups[n.remark] = append(groups[n.remark], n.group)
		}
	}

	for _, n := range notices {
		groupOfEach := groups[n.remark]
		switch {
		case n.group == "", len(groupOfEach) < many:
			all = append(all, n)
		case !summed[n.remark]:
			summed[n.remark] = true
			names := strings.Join(slices.Compact(slices.Sorted(slices.Values(groupOfEach))), ", ")
			all = append(all, noticeAbout(n.topic, fmt.Sprintf("%d CRDs of %s", len(groupOfEach), names), n.remark))
		}
	}
	return all, nil
}
