package leave

import (
	"cmp"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// passwordSearch connects Secrets with the data that outlives a prune or a destroy.
type passwordSearch struct {
	*decider
	deleted map[object.ID]bool
	lost    loss.NamedLosses
	// mounts returns those of the workloads in the state.
	mounts func() stateMounts
}

// stateMounts are the mounts of the workloads in the state, by their PVC.
type stateMounts struct {
	byPVC map[object.ID]workloadMount
	// templates are those whose PVC has a name such as "data-db-*".
	templates loss.Mounts
}

type workloadMount struct {
	loss.Mount
	workload record.Item
}

// searchAmong returns the search for objects with some fates, which destroy the lost data.
func (d *decider) searchAmong(fates Fates, lost loss.NamedLosses) passwordSearch {
	deleted := map[object.ID]bool{}
	for _, fate := range fates {
		deleted[fate.Item.ID] = !fate.Stays()
	}
	return passwordSearch{decider: d, deleted: deleted, lost: lost, mounts: sync.OnceValue(d.findStateMounts)}
}

func (d *decider) findStateMounts() stateMounts {
	all := stateMounts{byPVC: map[object.ID]workloadMount{}}
	for _, item := range d.stateItems() {
		for _, mount := range loss.MountsIn(item.ID, item.Planned) {
			all.byPVC[mount.PVC] = workloadMount{mount, item}
			if mount.IsTemplate() {
				all.templates = append(all.templates, mount)
			}
		}
	}
	return all
}

// passwords returns the Secrets that the fates would delete, although they may have the password for data that stays:
// that data, by key.
//
// A plan must name what stays, and cannot search the live Secrets for generated values. So a Secret counts if its type
// allows for a password, and if it remembers such data ([record.Traits.PasswordOf]) or the user of such data needs it.
// For a PVC without a user, any Secret in its namespace counts. Without anyMayHaveOne, a Secret that remembers nothing
// has no generated value.
func (s passwordSearch) passwords(fates Fates, anyMayHaveOne bool) map[string]string {
	secrets := s.deletedSecrets(fates, anyMayHaveOne)
	found := s.ofRemembered(secrets)
	for key, data := range s.ofUsers(secrets, fates) {
		// Users delete a password together with the data that the reason names, so it must not omit a former volume.
		if len(s.lastingPVCs(s.private[key].PasswordOf)) <= 1 {
			found[key] = data
		}
	}
	return found
}

// deletedSecrets returns the existing Secrets that removals delete by default, and that may have a password.
func (s passwordSearch) deletedSecrets(removals Fates, anyMayHaveOne bool) (secrets []record.Item) {
	for _, removal := range removals {
		item := removal.Item
		stateJSON := s.prior.Objects[item.Key]
		private := s.private[item.Key]
		// A refresh lets only an existing Secret remember. The state lacks one that a killed apply has created.
		mayHaveValue := len(private.PasswordOf) > 0 || anyMayHaveOne && stateJSON != ""
		isDeletedByDefault := item.ID.GroupKind() == object.SecretKind && removal.mayGetPassword() && !item.AsksForDeletion()
		if isDeletedByDefault && mayHaveValue && !private.Absent && mayOpenVolume(stateJSON) {
			secrets = append(secrets, item)
		}
	}
	return secrets
}

// ofUsers returns those of the Secrets that one of the users of lasting data needs: that data, by key.
func (s passwordSearch) ofUsers(secrets []record.Item, users Fates) map[string]string {
	found := map[string]string{}
	if len(secrets) == 0 {
		return found // Most plans delete no Secret, and decoding all workloads is slow.
	}

	uses := s.usesOf(users)
	for _, secret := range secrets {
		if needing := uses.needing(secret.ID); len(needing) > 0 {
			found[secret.Key] = needing[0].name
		}
	}
	return found
}

// usesOf returns the data that objects of the state leave in the cluster.
func (s passwordSearch) usesOf(users Fates) (uses dataUses) {
	for _, user := range users {
		uses.add(s.useOf(user, cmp.Or(s.prior.Objects[user.Item.Key], user.Item.Planned)))
	}
	return uses
}

// ofRemembered returns those of the Secrets that remember a PVC which stays: all such PVCs, by key.
func (s passwordSearch) ofRemembered(secrets []record.Item) map[string]string {
	reasons := map[string]string{}
	for _, secret := range secrets {
		var names []string
		for _, pvc := range s.rememberedBy(secret) {
			names = append(names, pvc.String())
		}
		if len(names) > 0 {
			reasons[secret.Key] = phrase.Listed(names)
		}
	}
	return reasons
}

// rememberedBy returns the PVCs of a Secret that outlive the removals.
func (s passwordSearch) rememberedBy(secret record.Item) []object.ID {
	// Unlike the record, private state has only the PVCs that the last refresh has found.
	return s.lastingPVCs(s.private[secret.Key].PasswordOf)
}

// lastingPVCs returns those PVCs of a [record.Traits.PasswordOf] that outlive the removals.
func (s passwordSearch) lastingPVCs(remembered []object.ID) (pvcs []object.ID) {
	for _, id := range remembered {
		if id.GroupKind() == object.PVCKind {
			pvcs = append(pvcs, id)
			continue
		}
		for _, owner := range s.prior.Private.DataOwners {
			if owner.ID != id {
				continue
			}
			for _, pvc := range owner.AllPVCs() {
				pvcs = append(pvcs, pvc.ID)
			}
		}
	}
	return slices.DeleteFunc(pvcs, func(pvc object.ID) bool { return !s.lasts(pvc) })
}

// lasts is like [passwordSearch.stays], but also for a name such as "data-db-*".
func (s passwordSearch) lasts(pvc object.ID) bool {
	if mount, found := s.mounts().byPVC[pvc]; found && mount.IsTemplate() {
		return s.leavesData(s.snapshotOf(mount.workload), mount.Mount)
	}
	return s.stays(loss.Data{ID: pvc})
}

// isMounted reports whether a workload in the state mounts a PVC.
func (s passwordSearch) isMounted(pvc object.ID) bool {
	_, isNamed := s.mounts().byPVC[pvc]
	return isNamed || s.mounts().templates.Cover(pvc)
}

// stays reports whether a PVC outlives the removals.
func (s passwordSearch) stays(pvc loss.Data) bool {
	namespace := object.ID{Kind: object.NamespaceKind.Kind, Name: pvc.ID.Namespace}
	return !s.deleted[pvc.ID] && !s.deleted[namespace] && !s.lost.Has(pvc)
}

// useOf returns the data that an object leaves in the cluster. stateJSON is its text before or after the apply.
func (s passwordSearch) useOf(user *Fate, stateJSON string) dataUse {
	item := user.Item
	live := s.snapshotOf(item)
	use := dataUse{name: "the volumes of " + item.Key, namespace: item.ID.Namespace}

	isOwnPVC := item.ID.GroupKind() == object.PVCKind && !item.OwnedByOthers && live.HasData() && !live.Gone
	if isOwnPVC && s.stays(loss.Data{ID: item.ID}) && !s.isMounted(item.ID) {
		// Its database belongs to another component, or an operator runs it.
		use.name = item.Key
		use.pvcs = []object.ID{item.ID}
		use.anySecret = true
		return use
	}

	if user.Stays() && live.OwnsPVCs() {
		for _, pvc := range live.AllPVCs() {
			if s.stays(pvc) {
				use.pvcs = append(use.pvcs, pvc.ID)
			}
		}
	}
	for _, mount := range loss.MountsIn(item.ID, stateJSON) {
		if fills(item.ID, mount) && s.leavesData(live, mount) {
			use.pvcs = append(use.pvcs, mount.PVC)
		}
	}
	if len(use.pvcs) > 0 {
		use.secrets = secretsNamedBy(item.ID, stateJSON)
	}
	return use
}

// leavesData reports whether a volume of a workload outlives the removals.
func (s passwordSearch) leavesData(workload loss.Snapshot, mount loss.Mount) bool {
	if !s.stays(loss.Data{ID: mount.PVC}) {
		return false
	}
	// Even with whenDeleted: Delete, a PVC stays in a prune, if it is marked to keep, or if its replica is long gone.
	return !mount.IsTemplate() || !workload.Rules.DeletesPVCs() || slices.ContainsFunc(workload.AllPVCs(), s.stays)
}

// mayOpenVolume reports whether a Secret, given as state JSON, may have the password for some data. A certificate or
// the login of a registry has none. A masked type can be any.
func mayOpenVolume(stateJSON string) bool {
	content, _ := object.DecodeCanonical(stateJSON) // Without a text, the type is unknown.
	name, _ := content["type"].(string)
	return !slices.Contains([]corev1.SecretType{
		corev1.SecretTypeTLS,
		corev1.SecretTypeDockerConfigJson,
		corev1.SecretTypeDockercfg,
		corev1.SecretTypeServiceAccountToken,
	}, corev1.SecretType(name))
}
