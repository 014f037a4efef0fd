package preview

import (
	"cmp"
	"slices"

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
// stays: the reason, by key. losses are those of the removals. A database reads its password only when it initialises
// its volume, so the data is useless without it.
//
// A plan must name what stays, and cannot search the live Secrets for generated values. So a Secret counts if the user
// of such data needs it, and if its type allows for a password.
func PasswordsOfData(prior *record.Prior, removals []*record.Removal, losses Losses) map[string]string {
	private := prior.Private.Items()
	deleted := map[object.ID]bool{}
	var secrets []record.Item
	for _, removal := range removals {
		item := removal.Item
		deleted[item.ID] = !removal.Orphan
		exists := prior.Objects[item.Key] != "" && !private[item.Key].Absent
		// The Secret's own delete policy may ask for the deletion.
		isDeletedByDefault := item.ID.GroupKind() == object.SecretKind && !removal.Orphan && !item.DeleteExplicit
		if isDeletedByDefault && exists && mayOpenVolume(prior.Objects[item.Key]) {
			secrets = append(secrets, item)
		}
	}

	reasons := map[string]string{}
	lost := losses.NamedLosses()
	for _, user := range removals {
		for _, name := range secretsBehindData(prior, user, deleted, lost) {
			for _, secret := range secrets {
				// A masked name can be that of any Secret.
				if (name == secret.ID.Name || diff.IsHidden(name)) && secret.ID.Namespace == user.Item.ID.Namespace {
					reasons[secret.Key] = cmp.Or(reasons[secret.Key], "it may have the password for the volumes of "+user.Item.Key)
				}
			}
		}
	}
	return reasons
}

// secretsBehindData returns the names of the Secrets that an object needs, if it leaves data in the cluster.
func secretsBehindData(
	prior *record.Prior, user *record.Removal, deleted map[object.ID]bool, lost loss.NamedLosses,
) (names []string) {
	item := user.Item
	stateJSON := cmp.Or(prior.Objects[item.Key], item.Planned)
	live := SnapshotOf(prior, item.Key, item.ID)

	switch {
	case deleted[object.ID{Kind: object.NamespaceKind.Kind, Name: item.ID.Namespace}], item.ID.Kind == "CronJob":
		// Nothing stays in a deleted Namespace. A CronJob, such as a backup, only visits the volume of another workload.
	case user.Orphan && live.OwnsPVCs():
		// Any text of a custom resource can name a Secret.
		content, _ := object.DecodeCanonical(stateJSON)
		for _, text := range jsonvalue.Texts(content) {
			names = append(names, text)
		}
	case leavesPVC(live, loss.MountsIn(item.ID, stateJSON), deleted, lost):
		content, _ := object.DecodeCanonical(stateJSON) // The mounts have come from this text.
		for _, id := range object.NeededByPods(&unstructured.Unstructured{Object: content}) {
			if id.GroupKind() == object.SecretKind {
				names = append(names, id.Name)
			}
		}
	}
	return names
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

// leavesPVC reports whether one of the PVCs that a workload fills outlasts its removal.
func leavesPVC(workload loss.Snapshot, mounts loss.Mounts, deleted map[object.ID]bool, lost loss.NamedLosses) bool {
	stays := func(pvc loss.Data) bool { return !deleted[pvc.ID] && !lost.Has(pvc) }
	return slices.ContainsFunc(mounts, func(mount loss.Mount) bool {
		if !mount.IsTemplate() {
			// A workload that only reads the volume of another one has put no password on it.
			return !mount.ReadOnly && stays(loss.Data{ID: mount.PVC})
		}
		// Even with whenDeleted: Delete, a PVC stays in a prune, if it is marked to keep, or if its replica is long gone.
		return !workload.Rules.DeletesPVCs() || slices.ContainsFunc(workload.AllPVCs(), stays)
	})
}

// KeptPasswords is [PasswordsOfData] for a prune.
func (p Preview) KeptPasswords() map[string]string {
	rec := cmp.Or(p.Baseline.Initial, p.Baseline.Record)
	if p.Baseline.IsCreate() || !MayHaveGeneratedSecrets(p.Baseline.Prior, rec) {
		return nil
	}

	prior := p.Baseline.Prior
	removals, staying := p.removalsOfPrune()
	losses := RemovalLosses(prior, removals, false)
	reasons := PasswordsOfData(prior, slices.Concat(removals, staying), losses)
	if len(reasons) > 0 && p.rendersAllGenerated(rec) {
		// No generated value leaves, so a workload that stays has only given up a Secret such as the key of a vendor.
		reasons = PasswordsOfData(prior, removals, losses)
	}

	// With the reconcile policy absent, the user asks for the deletion.
	for _, want := range p.Desired.Rendered.Unwanted {
		delete(reasons, want.Key)
	}
	return reasons
}

// MayHaveGeneratedSecrets reports whether templates may have generated a password for a component. rec may be nil.
func MayHaveGeneratedSecrets(prior *record.Prior, rec *record.Record) bool {
	// Neither a lost record nor a Helm release tells which values were generated.
	if prior.Private.Lost || !record.KeepsGenerated(rec) || record.TakingOver(rec) {
		return true
	}
	return len(generated.WithoutTimes(rec.Generated)) > 0
}

// rendersAllGenerated reports whether the manifests are known to contain each generated value of a record.
func (p Preview) rendersAllGenerated(rec *record.Record) bool {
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
	awaited := p.awaitedOnly()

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

		removal := PruneOf(prior, item, p.Component.Defaults.Delete)
		if why := awaited[item.Key]; why != "" {
			removal.Stays(why)
		}
		if successor := prior.Private.MovesTo[item.Key]; successor != "" {
			removal.Stays(record.TakenOverBy(successor))
		}
		removals = append(removals, removal)
	}
	return removals, staying
}
