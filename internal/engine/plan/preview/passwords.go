package preview

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// PasswordsOfData returns the Secrets that removals would delete, although they may have the password for data that
// stays: the reason, by key. lost are the losses of the removals. A database reads its password only when it
// initialises its volume, so the data is useless without it.
//
// A plan must name what stays, and cannot search the live Secrets for generated values. So a Secret counts if its type
// allows for a password, and if it remembers such data ([record.Traits.PasswordOf]) or the user of such data needs it.
// For a PVC without a user, any Secret in its namespace counts. Without anyMayHaveOne, a Secret that remembers nothing
// has no generated value.
func PasswordsOfData(prior *record.Prior, removals leave.Fates, lost loss.NamedLosses, anyMayHaveOne bool) map[string]string {
	s := newPasswordSearch(prior, removals, lost)
	secrets := s.deletedSecrets(removals, anyMayHaveOne)
	reasons := s.ofRemembered(secrets)
	maps.Copy(reasons, s.ofUsers(secrets, removals))
	return reasons
}

// passwordSearch connects Secrets with the data that outlives a prune or a destroy.
type passwordSearch struct {
	prior   *record.Prior
	private map[string]record.PrivateItem
	deleted map[object.ID]bool
	lost    loss.NamedLosses
	// mounts returns those of the workloads in the state, by key.
	mounts func() map[string]loss.Mounts
}

func newPasswordSearch(prior *record.Prior, removals leave.Fates, lost loss.NamedLosses) passwordSearch {
	deleted := map[object.ID]bool{}
	for _, removal := range removals {
		deleted[removal.Item.ID] = !removal.Stays()
	}
	return passwordSearch{
		prior:   prior,
		private: prior.Private.Items(),
		deleted: deleted,
		lost:    lost,
		mounts: sync.OnceValue(func() map[string]loss.Mounts {
			all := map[string]loss.Mounts{}
			for _, item := range prior.Items() {
				if mounts := loss.MountsIn(item.ID, item.Planned); len(mounts) > 0 {
					all[item.Key] = mounts
				}
			}
			return all
		}),
	}
}

// deletedSecrets returns the existing Secrets that removals delete by default, and that may have a password.
func (s passwordSearch) deletedSecrets(removals leave.Fates, anyMayHaveOne bool) (secrets []record.Item) {
	for _, removal := range removals {
		item := removal.Item
		stateJSON := s.prior.Objects[item.Key]
		private := s.private[item.Key]
		// A refresh lets only an existing Secret remember. The state lacks one that a killed apply has created.
		mayHaveValue := len(private.PasswordOf) > 0 || anyMayHaveOne && stateJSON != ""
		isDeletedByDefault := item.ID.GroupKind() == object.SecretKind && !removal.Stays() && !item.AsksForDeletion()
		if isDeletedByDefault && mayHaveValue && !private.Absent && mayOpenVolume(stateJSON) {
			secrets = append(secrets, item)
		}
	}
	return secrets
}

// ofUsers returns those of the Secrets that one of the users of lasting data needs: the reason, by key.
func (s passwordSearch) ofUsers(secrets []record.Item, users leave.Fates) map[string]string {
	reasons := map[string]string{}
	if len(secrets) == 0 {
		return reasons // Most plans delete no Secret, and decoding all workloads is slow.
	}

	for _, user := range users {
		use := s.useOf(user, cmp.Or(s.prior.Objects[user.Item.Key], user.Item.Planned))
		data := "the volumes of " + user.Item.Key
		if use.anySecret {
			data = user.Item.Key
		}

		for _, secret := range secrets {
			if use.needs(secret.ID) {
				reasons[secret.Key] = cmp.Or(reasons[secret.Key], data)
			}
		}
	}
	return reasons
}

// ofRemembered returns those of the Secrets that remember a PVC which stays: the reason, by key.
func (s passwordSearch) ofRemembered(secrets []record.Item) map[string]string {
	reasons := map[string]string{}
	for _, secret := range secrets {
		for _, pvc := range s.rememberedBy(secret) {
			reasons[secret.Key] = pvc.String()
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
	for key, mounts := range s.mounts() {
		for _, mount := range mounts {
			if mount.IsTemplate() && mount.PVC == pvc {
				set, _ := object.ParseID(key) // The key of a built-in kind is its ID.
				return s.leavesData(SnapshotOf(s.prior, key, set), mount)
			}
		}
	}
	return s.stays(loss.Data{ID: pvc})
}

// isMounted reports whether a workload in the state mounts a PVC.
func (s passwordSearch) isMounted(pvc object.ID) bool {
	return slices.Concat(slices.Collect(maps.Values(s.mounts()))...).Cover(pvc)
}

// stays reports whether a PVC outlives the removals.
func (s passwordSearch) stays(pvc loss.Data) bool {
	namespace := object.ID{Kind: object.NamespaceKind.Kind, Name: pvc.ID.Namespace}
	return !s.deleted[pvc.ID] && !s.deleted[namespace] && !s.lost.Has(pvc)
}

// dataUse is the lasting data that an object fills, with the Secrets that it needs. It is empty without such data.
type dataUse struct {
	// pvcs can have names such as "data-db-*".
	pvcs []object.ID
	// secrets are the names of Secrets in the namespace. anySecret means that nothing tells which ones they are.
	secrets   []string
	anySecret bool
	namespace string
}

func (u dataUse) needs(secret object.ID) bool {
	// A masked name can be that of any Secret.
	isNamed := slices.ContainsFunc(u.secrets, func(name string) bool { return name == secret.Name || diff.IsHidden(name) })
	return secret.Namespace == u.namespace && (isNamed || u.anySecret)
}

// useOf returns the data that an object leaves in the cluster. stateJSON is its text before or after the apply.
func (s passwordSearch) useOf(user *leave.Fate, stateJSON string) dataUse {
	item := user.Item
	live := SnapshotOf(s.prior, item.Key, item.ID)
	use := dataUse{namespace: item.ID.Namespace}

	isOwnPVC := item.ID.GroupKind() == object.PVCKind && !item.OwnedByOthers && live.HasData() && !live.Gone
	if isOwnPVC && s.stays(loss.Data{ID: item.ID}) && !s.isMounted(item.ID) {
		// Its database belongs to another component, or an operator runs it.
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

// fills reports whether a workload can put a password on a volume. A CronJob, such as a backup, only visits that of
// another workload.
func fills(workload object.ID, mount loss.Mount) bool {
	return workload.Kind != "CronJob" && (mount.IsTemplate() || !mount.ReadOnly)
}

// secretsNamedBy returns the names of the Secrets that an object may need.
func secretsNamedBy(id object.ID, stateJSON string) (names []string) {
	content, _ := object.DecodeCanonical(stateJSON) // An object that was never applied has no text.
	if loss.IsCustom(id.GroupKind()) {
		// Any text of a custom resource can name a Secret.
		for _, text := range jsonvalue.Texts(content) {
			names = append(names, text)
		}
	}
	for _, needed := range object.NeededByPods(&unstructured.Unstructured{Object: content}) {
		if needed.GroupKind() == object.SecretKind {
			names = append(names, needed.Name)
		}
	}
	return names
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
