package leave

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// PasswordOf returns the [record.Traits.PasswordOf] that the Secrets have from the start of the apply, by key. returning
// has those of the Secrets that a component has left in the cluster, and that this apply takes back.
func PasswordOf(in Input, returning map[string][]object.ID) map[string][]object.ID {
	d := newDecider(in)
	withValues := d.secretsWithValues()
	mayHavePasswords := d.mayHavePasswords()
	if len(withValues) == 0 && len(returning) == 0 && !mayHavePasswords {
		return nil
	}

	s, leaving, staying := d.searchInPrune()
	before := s.usesOf(slices.Concat(leaving, staying))
	after := d.usesAfterApply()

	memory := map[string][]object.ID{}
	for _, item := range d.recorded {
		memory[item.Key] = s.lastingPVCs(item.PasswordOf)
	}
	for _, want := range d.Manifests.Wants {
		if want.ID.GroupKind() != object.SecretKind {
			continue
		}

		memory[want.Key] = slices.Concat(memory[want.Key], returning[want.Key])
		former, next := before.pvcsWith(want.ID), after.pvcsWith(want.ID)
		if slices.Contains(withValues, want.ID) || len(memory[want.Key]) > 0 {
			memory[want.Key] = slices.Concat(memory[want.Key], former, next)
		} else if mayHavePasswords {
			// It may have got its password from a lost record or from Helm. No manifest will show the connection.
			next = s.lastingPVCs(next)
			former = slices.DeleteFunc(former, func(pvc object.ID) bool { return slices.Contains(next, pvc) })
			memory[want.Key] = slices.Concat(memory[want.Key], former)
		}
	}

	kept := d.passwords()
	for _, removal := range leaving {
		key := removal.Item.Key
		memory[key] = slices.Concat(memory[key], before.pvcsWith(removal.Item.ID))
		if _, isKept := kept[key]; !isKept {
			delete(memory, key)
		}
	}

	for key, ids := range memory {
		slices.SortFunc(ids, object.ID.Compare)
		memory[key] = slices.Compact(ids)
		if len(ids) == 0 {
			delete(memory, key)
		}
	}
	return memory
}

// addPasswordOf gives the Secrets that a destroy keeps their PVCs, if no apply has noted any. Without them, the next
// installation could not tell that a Secret has outlived its data.
func (d *decider) addPasswordOf(fates Fates) {
	secrets := fates.Where(func(fate *Fate) bool { return fate.Reason == Password && len(fate.Item.PasswordOf) == 0 })
	if d.Occasion != Destroy || len(secrets) == 0 {
		return
	}

	uses := d.searchAmong(fates, d.Approved.Losses).usesOf(fates)
	for _, secret := range secrets {
		secret.Item.PasswordOf = uses.pvcsWith(secret.Item.ID)
	}
}

// secretsWithValues returns the Secrets of the manifests that may contain a generated value.
func (d *decider) secretsWithValues() []object.ID {
	objects := map[object.ID]*unstructured.Unstructured{}
	for _, want := range d.Manifests.Wants {
		objects[want.ID] = want.Object
	}
	return generated.SecretsWithValues(d.Manifests.Generated, objects)
}
