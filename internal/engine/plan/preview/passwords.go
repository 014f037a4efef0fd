package preview

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// VolumePassword is a Secret that may have the password for the data on the volumes of a workload.
type VolumePassword struct{ Secret, Workload *record.Removal }

// VolumePasswords returns the Secrets that removals delete, although a workload among them needs the Secret and leaves
// a PVC in the cluster. losses are those of the removals. A Secret appears once for each such workload.
func VolumePasswords(prior *record.Prior, removals []*record.Removal, losses Losses) (found []VolumePassword) {
	deleted := map[object.ID]bool{}
	var secrets []*record.Removal
	for _, removal := range removals {
		deleted[removal.Item.ID] = !removal.Orphan
		isDeletedSecret := removal.Item.ID.GroupKind() == object.SecretKind && !removal.Orphan
		if isDeletedSecret && mayOpenVolume(prior.Objects[removal.Item.Key]) {
			secrets = append(secrets, removal)
		}
	}

	lost := losses.NamedLosses()
	for _, workload := range removals {
		item := workload.Item
		stateJSON := cmp.Or(prior.Objects[item.Key], item.Planned)
		if !leavesPVC(prior, workload, loss.MountsIn(item.ID, stateJSON), deleted, lost) {
			continue
		}

		content, _ := object.DecodeCanonical(stateJSON) // The mounts have come from this text.
		needed := object.NeededByPods(&unstructured.Unstructured{Object: content})
		for _, secret := range secrets {
			// The text in the state can lack the namespace, and a masked name can be that of any Secret.
			isNeeded := slices.ContainsFunc(needed, func(id object.ID) bool {
				return id.GroupKind() == object.SecretKind && (id.Name == secret.Item.ID.Name || diff.IsHidden(id.Name))
			})
			if isNeeded && secret.Item.ID.Namespace == item.ID.Namespace {
				found = append(found, VolumePassword{Secret: secret, Workload: workload})
			}
		}
	}
	return found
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
func leavesPVC(
	prior *record.Prior, workload *record.Removal, mounts loss.Mounts, deleted map[object.ID]bool, lost loss.NamedLosses,
) bool {
	item := workload.Item
	if deleted[object.ID{Kind: object.NamespaceKind.Kind, Name: item.ID.Namespace}] {
		return false
	}

	stays := func(pvc loss.Data) bool { return !deleted[pvc.ID] && !lost.Has(pvc) }
	return slices.ContainsFunc(mounts, func(mount loss.Mount) bool {
		if !mount.IsTemplate() {
			// A workload that only reads the volume of another one has put no password on it.
			return !mount.ReadOnly && stays(loss.Data{ID: mount.PVC})
		}
		// Even with whenDeleted: Delete, a PVC stays if it is marked to keep, or if its replica is long gone.
		live := SnapshotOf(prior, item.Key, item.ID)
		return !live.Rules.DeletesPVCs() || slices.ContainsFunc(live.AllPVCs(), stays)
	})
}

// KeptPasswords returns the Secrets that a prune leaves in the cluster together with volumes: the reason, by key.
// A database reads its password only when it initialises its volume, so a revert needs both.
//
// Unlike a rollback or a replacement, a prune cannot search the live Secrets for generated values, because its plan
// must name what stays. So it keeps all Secrets that the workload needs, and whose type allows for a password.
func (p Preview) KeptPasswords() map[string]string {
	if p.Baseline.IsCreate() || !p.mayHaveGeneratedSecrets() {
		return nil
	}

	prior := p.Baseline.Prior
	private := prior.Private.Items()
	removals := p.removalsOfPrune()
	reasons := map[string]string{}
	for _, password := range VolumePasswords(prior, removals, RemovalLosses(prior, removals, false)) {
		secret := password.Secret.Item
		workload := password.Workload.Item

		// A CronJob, such as a backup, only visits the volume of another workload.
		ownsData := workload.ID.Kind != "CronJob"
		exists := prior.Objects[secret.Key] != "" && !private[secret.Key].Absent
		// The user may ask for the deletion, with the Secret's own delete policy or with the reconcile policy absent.
		isUnwanted := secret.DeleteExplicit ||
			slices.ContainsFunc(p.Desired.Rendered.Unwanted, func(want *component.Want) bool { return want.Key == secret.Key })
		if ownsData && exists && !isUnwanted {
			reasons[secret.Key] = cmp.Or(reasons[secret.Key], "it may have the password for the volumes of "+workload.Key)
		}
	}
	return reasons
}

// mayHaveGeneratedSecrets reports whether templates may have generated a password before this apply.
func (p Preview) mayHaveGeneratedSecrets() bool {
	rec := cmp.Or(p.Baseline.Initial, p.Baseline.Record)
	// Neither a lost record nor a Helm release tells which values were generated.
	if p.Baseline.Prior.Private.Lost || !record.KeepsGenerated(rec) || record.TakingOver(rec) {
		return true
	}
	return len(generated.WithoutTimes(rec.Generated)) > 0
}

// removalsOfPrune returns what happens to the objects that leave the manifests, before any password is kept.
func (p Preview) removalsOfPrune() (removals []*record.Removal) {
	prior := p.Baseline.Prior
	wanted := map[string]bool{}
	for _, want := range p.Desired.Rendered.Wants {
		wanted[want.Key] = true
	}
	applied := map[string]string{}
	for _, item := range p.Baseline.Inventory() {
		applied[item.Key] = item.Planned
	}
	used := p.usedByManifests()

	for _, item := range prior.Items() {
		if wanted[item.Key] || item.OwnedByOthers || isUnprunedHook(item, prior.Private) {
			continue
		}
		// The state has no text of a workload that somebody has deleted already, but its PVCs may still exist.
		item.Planned = applied[item.Key]

		removal := record.RemovalOnPrune(decide.UnderPolicy(item, p.Component.Defaults.Delete))
		if why := used[item.Key]; why != "" {
			removal.Stays(why)
		}
		if successor := prior.Private.MovesTo[item.Key]; successor != "" {
			removal.Stays(record.TakenOverBy(successor))
		}
		removals = append(removals, removal)
	}
	return removals
}
