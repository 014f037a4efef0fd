package preview

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// HasUnknownMounts reports whether an unknown variable or export names a PVC of a workload.
func HasUnknownMounts(c component.Component, want *component.Want) bool {
	// An export that is not known yet is still in the name as ${NAME}.
	hasUnknownExport := func(mount loss.Mount) bool { return strings.Contains(mount.PVC.Name, "${") }
	return HasUnknownVariableAt(c, want, mountFields) ||
		slices.ContainsFunc(loss.MountsOf(want.ID, want.Object.Object), hasUnknownExport)
}

// mountFields and requirementFields match the pointers to the fields that say which PVCs and other objects a pod needs.
var (
	mountFields       = regexp.MustCompile(`/(claimName|volumes)$`)
	requirementFields = regexp.MustCompile(
		`((Ref|/configMap|/secret|/imagePullSecrets/\d+)/name|/(secretName|serviceAccountName|optional|env|envFrom|imagePullSecrets))$`)
)

// HasUnknownVariableAt reports whether an unknown variable fills one of the fields.
func HasUnknownVariableAt(c component.Component, want *component.Want, fields *regexp.Regexp) bool {
	isUnknown := func(variable string) bool { return slices.Contains(c.Unresolved, variable) }
	return slices.ContainsFunc(want.Substituted, func(field object.Substituted) bool {
		return fields.MatchString(field.Pointer) && slices.ContainsFunc(field.Names, isUnknown)
	})
}

// markUnknownIfNeededMayStay makes the summary unknown if the second plan may find that a workload still requires a
// deleted object.
func (d *describer) markUnknownIfNeededMayStay(deleted []string) {
	deletesNeeded := slices.ContainsFunc(deleted, func(key string) bool {
		kind, _, _ := strings.Cut(key, "/")
		return object.PodsMayNeed(object.ID{Kind: kind})
	})
	if !deletesNeeded {
		return
	}

	for _, want := range d.Rendered.Wants {
		if HasUnknownMounts(d.Component, want) || HasUnknownVariableAt(d.Component, want, requirementFields) {
			d.Planned.UnknownChange[want.Key] = true
		}
	}
}
