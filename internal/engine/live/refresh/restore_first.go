package refresh

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// warnOfLostRecord says what to do without the record. It never decides that the apply is an installation, because
// only the user knows whether data will return.
func (r *refresher) warnOfLostRecord(lostSecrets []string) {
	secret := fmt.Sprintf("Secret/%s/%s", r.in.Component.Namespace, record.SecretName(r.in.Component.Name))
	if r.result.Gone {
		r.result.Warnings = nil // They are about a component that leaves the state.
	}
	switch {
	case r.needsRestore():
		warning := RestoreFirst(fault.Warning{
			Title: fmt.Sprintf("Component %s is lost", r.in.Component),
			Lines: []string{fmt.Sprintf(" Its record %s no longer exists, and it has no workload left.", secret)},
		})
		warning.Lines = append(warning.Lines, r.adviceWithoutBackup()...)
		r.result.Warnings = slices.Insert(r.result.Warnings, 0, warning)
	case len(lostSecrets) > 0:
		warning := lostSecretsWarning(r.in.Component, secret, lostSecrets)
		r.result.Warnings = slices.Insert(r.result.Warnings, 0, warning)
	case !r.result.Gone:
		apply := "The next apply"
		if r.in.Prior.Status == record.StatusSuspended {
			apply += " without suspend"
		}
		r.result.Warnings = append(r.result.Warnings, fault.Warning{
			Title: fmt.Sprintf("The record of component %s no longer exists", r.in.Component),
			Lines: []string{secret + " does not exist. " + apply + " recreates it."},
		})
	}
}

// RestoreFirst adds to a warning that a backup has to be restored before the apply.
func RestoreFirst(warning fault.Warning) fault.Warning {
	warning.Title += ": restore its backup first"
	warning.Lines = append(warning.Lines,
		" To keep your data, restore the backup with the record before you apply. "+
			"Otherwise, the apply generates new passwords for the missing Secrets, and the restored data still needs the former ones.",
		" Follow "+fault.RestoreGuide+", also if kubectl get pv shows a Released volume.")
	return warning
}

// HasPVCs reports whether a component has PVCs of its own, or templates for them.
func HasPVCs(inventory []record.Item) bool {
	return slices.ContainsFunc(inventory, func(item record.Item) bool {
		hasTemplate := slices.ContainsFunc(loss.MountsIn(item.ID, item.Planned), loss.Mount.IsTemplate)
		return !item.OwnedByOthers && (item.ID.GroupKind() == object.PVCKind || hasTemplate)
	})
}

// needsRestore reports whether the application is lost with its record, and an apply alone may not bring it back.
func (r *refresher) needsRestore() bool {
	if !r.in.Lost || !r.hasLostApplication() {
		return false
	}
	hasHooks := slices.ContainsFunc(r.in.Record.Inventory, func(item record.Item) bool { return item.Hook })
	// If a ClusterRole is left, the empty namespace can get the hooks of an upgrade.
	mayRunWrongHooks := hasHooks && !r.result.Gone
	return HasPVCs(r.in.Record.Inventory) || r.remains.pvc || mayRunWrongHooks
}

// hasLostApplication reports whether all workloads are gone. A component without any must have lost all of its
// namespaced objects, or the loss of its record alone would count.
func (r *refresher) hasLostApplication() bool {
	inventory := r.in.Record.Inventory
	if slices.ContainsFunc(inventory, isWorkload) {
		return !r.remains.workload
	}
	stillExists := func(item record.Item) bool { return isNamespacedPart(item) && r.result.StateJSON[item.Key] != "" }
	return slices.ContainsFunc(inventory, isNamespacedPart) && !slices.ContainsFunc(inventory, stillExists)
}

// adviceWithoutBackup returns the lines for a chart that stays in the state. Otherwise, a plain apply starts again.
func (r *refresher) adviceWithoutBackup() []string {
	isChart := r.in.Prior.Private.Capabilities.Known()
	switch {
	case r.result.Gone || !isChart:
		return nil
	case r.mayHaveData():
		return []string{" Some of its data may still exist. To continue with it, restore the Secrets with its passwords. " +
			"Then one apply with skip_hooks = true brings back the objects that hooks need."}
	}
	return []string{
		" If no data is left, you can start again with the install hooks. Run this command, which deletes nothing, and then apply:",
		"   terraform state rm component.NAME",
	}
}

func (r *refresher) mayHaveData() bool {
	for _, snapshot := range r.result.DataOwners {
		if snapshot.OwnsPVCs() {
			return true
		}
	}
	return r.remains.pvc || r.remains.otherData
}
