package preview

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// PasswordsOfData returns the Secrets that removals would delete, although they may have the password for data that
// stays: the reason, by key. lost are the losses of the removals. A database reads its password only when it
// initialises its volume, so the data is useless without it.
//
// A plan must name what stays, and cannot search the live Secrets for generated values. So a Secret counts if the user
// of such data needs it or once did, and if its type allows for a password. For a PVC without a user, any Secret in its
// namespace counts.
func PasswordsOfData(prior *record.Prior, removals []*record.Removal, lost loss.NamedLosses) map[string]string {
	s := newPasswordSearch(prior, removals, lost)
	secrets := s.deletedSecrets(removals)
	reasons := s.ofFormerPVCs(secrets)
	maps.Copy(reasons, s.ofUsers(secrets, removals))
	return reasons
}

// passwordSearch connects Secrets with the data that outlives a prune or a destroy.
type passwordSearch struct {
	prior   *record.Prior
	private map[string]record.PrivateItem
	deleted map[object.ID]bool
	lost    loss.NamedLosses
	// mounts returns those of all workloads in the state.
	mounts func() loss.Mounts
}

func newPasswordSearch(prior *record.Prior, removals []*record.Removal, lost loss.NamedLosses) passwordSearch {
	deleted := map[object.ID]bool{}
	for _, removal := range removals {
		deleted[removal.Item.ID] = !removal.Orphan
	}
	return passwordSearch{
		prior:   prior,
		private: prior.Private.Items(),
		deleted: deleted,
		lost:    lost,
		mounts: sync.OnceValue(func() (all loss.Mounts) {
			for _, item := range prior.Items() {
				all = append(all, loss.MountsIn(item.ID, item.Planned)...)
			}
			return all
		}),
	}
}

// deletedSecrets returns the existing Secrets that removals delete by default, and that may have a password.
func (s passwordSearch) deletedSecrets(removals []*record.Removal) (secrets []record.Item) {
	for _, removal := range removals {
		item := removal.Item
		stateJSON := s.prior.Objects[item.Key]
		exists := stateJSON != "" && !s.private[item.Key].Absent
		isDeletedByDefault := item.ID.GroupKind() == object.SecretKind && !removal.Orphan && !item.AsksForDeletion()
		if isDeletedByDefault && exists && mayOpenVolume(stateJSON) {
			secrets = append(secrets, item)
		}
	}
	return secrets
}

// ofUsers returns those of the Secrets that one of the users of lasting data needs: the reason, by key.
func (s passwordSearch) ofUsers(secrets []record.Item, users []*record.Removal) map[string]string {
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
				reasons[secret.Key] = cmp.Or(reasons[secret.Key], "it may have the password for "+data)
			}
		}
	}
	return reasons
}

// ofFormerPVCs returns those of the Secrets that have one of their [record.Traits.FormerPVCs] left: the reason, by key.
func (s passwordSearch) ofFormerPVCs(secrets []record.Item) map[string]string {
	reasons := map[string]string{}
	for _, secret := range secrets {
		// Unlike the record, private state has only the PVCs that the last refresh has found.
		for _, pvc := range s.private[secret.Key].FormerPVCs {
			if s.stays(loss.Data{ID: pvc}) {
				reasons[secret.Key] = "it may have the password for " + pvc.String()
			}
		}
	}
	return reasons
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
func (s passwordSearch) useOf(user *record.Removal, stateJSON string) dataUse {
	item := user.Item
	live := SnapshotOf(s.prior, item.Key, item.ID)
	use := dataUse{namespace: item.ID.Namespace}

	isOwnPVC := item.ID.GroupKind() == object.PVCKind && !item.OwnedByOthers && live.HasData() && !live.Gone
	if isOwnPVC && s.stays(loss.Data{ID: item.ID}) && !s.mounts().Cover(item.ID) {
		// Its database belongs to another component, or an operator runs it.
		use.pvcs = []object.ID{item.ID}
		use.anySecret = true
		return use
	}

	if user.Orphan && live.OwnsPVCs() {
		for _, pvc := range live.AllPVCs() {
			if s.stays(pvc) {
				use.pvcs = append(use.pvcs, pvc.ID)
			}
		}
	}
	for _, mount := range loss.MountsIn(item.ID, stateJSON) {
		// A CronJob, such as a backup, only visits the volume of another workload.
		if item.ID.Kind != "CronJob" && s.leavesData(live, mount) {
			use.pvcs = append(use.pvcs, mount.PVC)
		}
	}
	if len(use.pvcs) == 0 {
		return use
	}

	content, _ := object.DecodeCanonical(stateJSON) // An object that was never applied has no text.
	if live.OwnsPVCs() {
		// Any text of a custom resource can name a Secret.
		for _, text := range jsonvalue.Texts(content) {
			use.secrets = append(use.secrets, text)
		}
	}
	for _, id := range object.NeededByPods(&unstructured.Unstructured{Object: content}) {
		if id.GroupKind() == object.SecretKind {
			use.secrets = append(use.secrets, id.Name)
		}
	}
	return use
}

// leavesData reports whether a workload has filled a volume that outlives the removals.
func (s passwordSearch) leavesData(workload loss.Snapshot, mount loss.Mount) bool {
	if !s.stays(loss.Data{ID: mount.PVC}) {
		return false
	}
	if !mount.IsTemplate() {
		// A workload that only reads the volume of another one has put no password on it.
		return !mount.ReadOnly
	}
	// Even with whenDeleted: Delete, a PVC stays in a prune, if it is marked to keep, or if its replica is long gone.
	return !workload.Rules.DeletesPVCs() || slices.ContainsFunc(workload.AllPVCs(), s.stays)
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

// keptPasswords is [PasswordsOfData] for a prune.
func (p Preview) keptPasswords() map[string]string {
	s, removals, staying := p.searchPasswords()
	secrets := s.deletedSecrets(removals)

	reasons := s.ofFormerPVCs(secrets)
	maps.Copy(reasons, s.ofUsers(secrets, staying))
	if len(reasons) > 0 && p.rendersAllGenerated() {
		// No generated value leaves, so a workload that stays has only given up a Secret such as the key of a vendor.
		clear(reasons)
	}
	maps.Copy(reasons, s.ofUsers(secrets, removals))
	return reasons
}

// FormerPVCs returns the [record.Traits.FormerPVCs] that the Secrets have after the apply, by key.
func (p Preview) FormerPVCs() map[string][]object.ID {
	s, removals, staying := p.searchPasswords()
	users := slices.Concat(removals, staying)

	var before, after []dataUse
	for _, user := range users {
		before = append(before, s.useOf(user, cmp.Or(s.prior.Objects[user.Item.Key], user.Item.Planned)))
	}
	for _, want := range p.Desired.Rendered.Wants {
		item := record.ItemOf(want)
		item.ID.Namespace = cmp.Or(item.ID.Namespace, p.Component.ObjectNamespace())
		if len(users) > 0 {
			after = append(after, s.useOf(&record.Removal{Item: item, Orphan: true}, p.Planned.Objects[want.Key]))
		}
	}

	former := map[string][]object.ID{}
	for _, secret := range users {
		id := secret.Item.ID
		if id.GroupKind() != object.SecretKind {
			continue
		}

		connected := pvcsUsedWith(id, after)
		pvcs := slices.Concat(secret.Item.FormerPVCs, pvcsUsedWith(id, before))
		pvcs = slices.DeleteFunc(pvcs, func(pvc object.ID) bool { return slices.Contains(connected, pvc) })
		slices.SortFunc(pvcs, object.ID.Compare)
		if len(pvcs) > 0 {
			former[secret.Item.Key] = slices.Compact(pvcs)
		}
	}
	return former
}

func pvcsUsedWith(secret object.ID, uses []dataUse) (pvcs []object.ID) {
	for _, use := range uses {
		if use.needs(secret) {
			pvcs = append(pvcs, use.pvcs...)
		}
	}
	return pvcs
}

// searchPasswords returns the search for the prune, with the results of [Preview.removalsOfPrune]. These are empty if
// the component has no generated password to lose.
func (p Preview) searchPasswords() (s passwordSearch, removals, staying []*record.Removal) {
	prior := p.Baseline.Prior
	if p.Baseline.IsCreate() || !MayHaveGeneratedSecrets(prior, p.recordBeforeApply()) {
		return s, nil, nil
	}

	removals, staying = p.removalsOfPrune()
	return newPasswordSearch(prior, removals, RemovalLosses(prior, removals, false).NamedLosses()), removals, staying
}

// recordBeforeApply returns the record without the values that the running apply has generated. It may be nil.
func (p Preview) recordBeforeApply() *record.Record {
	return cmp.Or(p.Baseline.Initial, p.Baseline.Record)
}

// MayHaveGeneratedSecrets reports whether templates may have generated a password for a component. rec may be nil.
func MayHaveGeneratedSecrets(prior *record.Prior, rec *record.Record) bool {
	// Neither a lost record nor a Helm release tells which values were generated.
	if prior.Private.Lost || !record.KeepsGenerated(rec) || record.TakingOver(rec) {
		return true
	}
	return len(generated.WithoutTimes(rec.Generated)) > 0
}

// rendersAllGenerated reports whether the manifests are known to contain each generated value of the record.
func (p Preview) rendersAllGenerated() bool {
	rec := p.recordBeforeApply()
	if !record.KeepsGenerated(rec) {
		return false
	}

	missing := generated.WithoutTimes(rec.Generated)
	for _, want := range p.Desired.Rendered.Wants {
		for _, id := range generated.ContainedIn(missing, want.Object) {
			delete(missing, id)
		}
	}
	return len(missing) == 0
}

// removalsOfPrune returns what happens to the objects that leave the manifests, before any password is kept. staying
// has the objects that remain in them, as if they were orphaned.
func (p Preview) removalsOfPrune() (removals, staying []*record.Removal) {
	prior := p.Baseline.Prior
	wanted := map[string]bool{}
	for _, want := range p.Desired.Rendered.Wants {
		wanted[want.Key] = true
	}
	applied := map[string]string{}
	for _, item := range p.Baseline.Inventory() {
		applied[item.Key] = item.Planned
	}
	prune := p.Prune()
	required := p.requiredByPods()

	for _, item := range prior.Items() {
		if item.OwnedByOthers || isUnprunedHook(item, prior.Private) {
			continue
		}
		// The state has no text of a workload that somebody has deleted already, but its PVCs may still exist.
		item.Planned = applied[item.Key]
		if wanted[item.Key] {
			staying = append(staying, &record.Removal{Item: item, Orphan: true})
			continue
		}

		removal := prune.RemovalOf(item)
		// A required Secret gets the reason of a password if that fits, too.
		if why := required[item.Key]; why != "" && item.ID.GroupKind() == object.PVCKind {
			removal.Stays(why)
		}
		if p.Desired.Rendered.Awaits(item.Key) {
			removal.Stays(OnlyAwaited)
		}
		if successor := prior.Private.MovesTo[item.Key]; successor != "" {
			removal.Stays(record.TakenOverBy(successor))
		}
		removals = append(removals, removal)
	}
	return removals, staying
}
