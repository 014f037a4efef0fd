package refresh

import (
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// warnOfLostRecord tells the user what to do without the record. It never decides that the apply is an installation,
// because only the user knows whether data will return. lostSecrets are the missing Secrets whose passwords the data
// in the component's PVCs may need.
func (r *refresher) warnOfLostRecord(lostSecrets []string) {
	secret := fmt.Sprintf("Secret/%s/%s", r.in.Component.Namespace, record.SecretName(r.in.Component.Name))
	if r.result.Gone {
		// No object is left either, so the component leaves the state, and the warnings so far are pointless.
		r.result.Warnings = nil
	}

	// The user gets one warning, for the worst loss. Those that ask for a restore come before all others.
	switch {
	case r.needsRestore():
		// The workloads are gone, too, as after the loss of the namespace.
		warning := RestoreFirst(fault.Warning{
			Title: fmt.Sprintf("Component %s is lost", r.in.Component),
			Lines: []string{fmt.Sprintf(" Its record %s no longer exists, and it has no workload left.", secret)},
		})
		warning.Lines = append(warning.Lines, r.adviceWithoutBackup()...)
		r.result.Warnings = slices.Insert(r.result.Warnings, 0, warning)
	case len(lostSecrets) > 0:
		// For example, a restore has brought back the workloads and their PVCs, but no Secrets.
		warning := lostSecretsWarning(r.in.Component, secret, lostSecrets)
		r.result.Warnings = slices.Insert(r.result.Warnings, 0, warning)
	case !r.result.Gone:
		// An apply is enough. A component that is gone needs no warning, because the plan shows its create.
		apply := "The next apply"
		if r.in.Prior.Status == record.StatusSuspended {
			// A suspended component does not recreate its record, so that the user can still restore it.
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
	warning.Threat = threat.LostVolume
	warning.Lines = append(warning.Lines,
		" To keep your data, restore the backup with the record before you apply. "+
			"Otherwise, if the chart generates passwords, the missing Secrets get new passwords, "+
			"and the restored data still needs the former ones.",
		" Follow "+fault.RestoreGuide+", also if kubectl get pv shows a Released volume.")
	return warning
}

// HasPVCs reports whether a component has PVCs of its own, or a StatefulSet with volumeClaimTemplates.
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

	// If a ClusterRole is left, for example, the component stays in the state. The empty namespace can then get
	// the hooks of an upgrade instead of those of an installation.
	hasHooks := slices.ContainsFunc(r.in.Record.Inventory, func(item record.Item) bool { return item.Hook })
	mayRunWrongHooks := hasHooks && !r.result.Gone

	// With PVCs, an apply would generate new passwords that do not fit the data. r.remains can know of PVCs
	// whose volumeClaimTemplates the state no longer has.
	return HasPVCs(r.in.Record.Inventory) || r.remains.pvc || mayRunWrongHooks
}

// hasLostApplication reports whether all workloads of the component are gone.
func (r *refresher) hasLostApplication() bool {
	inventory := r.in.Record.Inventory
	if slices.ContainsFunc(inventory, isWorkload) {
		return !r.remains.workload
	}

	// A component without any workload must have had namespaced objects, and lost all of them. Otherwise, the loss
	// of its record alone would count.
	stillExists := func(item record.Item) bool {
		return isNamespacedPart(item) && (r.result.StateJSON[item.Key] != "" || r.remains.unshown[item.ID])
	}
	return slices.ContainsFunc(inventory, isNamespacedPart) && !slices.ContainsFunc(inventory, stillExists)
}

// adviceWithoutBackup returns the lines that tell a user without a backup how to get past a chart's hooks.
func (r *refresher) adviceWithoutBackup() []string {
	// Private state keeps the cluster's capabilities only for charts.
	isChart := r.in.Prior.Private.Capabilities.Known()
	switch {
	case r.result.Gone || !isChart:
		// A plain apply starts again: either it is a create, or there are no hooks.
		return nil
	case r.mayHaveData():
		// Install hooks must not run over that data, so this user does not get the advice below.
		return []string{" Some of its data may still exist. To continue with it, restore the Secrets with its passwords. " +
			"Then one apply with skip_hooks = true brings back the objects that hooks need."}
	}
	return []string{
		" If no data is left, you can start again with the install hooks. Run this command, which deletes nothing, and then apply:",
		"   terraform state rm component.NAME",
	}
}

// mayHaveData reports whether a PVC or a PV of a component with a lost record may still exist. That includes the PVCs
// that one of its custom resources owns.
func (r *refresher) mayHaveData() bool {
	for _, snapshot := range r.result.DataOwners {
		if snapshot.OwnsPVCs() {
			return true
		}
	}
	return r.remains.pvc || r.remains.otherData
}
