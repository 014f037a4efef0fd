package preview

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// PasswordOf returns the [record.Traits.PasswordOf] that the Secrets have from the start of the apply, by key. returning
// has those of the Secrets that a component has left in the cluster, and that this apply takes back.
func (p Preview) PasswordOf(returning map[string][]object.ID) map[string][]object.ID {
	withValues := p.secretsWithValues()
	if len(withValues) == 0 && len(returning) == 0 && !p.mayHavePasswords() {
		return nil
	}

	s, removals, staying := p.searchPasswords()
	var before []dataUse
	for _, user := range slices.Concat(removals, staying) {
		before = append(before, s.useOf(user, cmp.Or(s.prior.Objects[user.Item.Key], user.Item.Planned)))
	}
	after := p.usesAfterApply()

	memory := map[string][]object.ID{}
	for _, item := range p.Baseline.Inventory() {
		memory[item.Key] = s.lastingPVCs(item.PasswordOf)
	}
	for _, want := range p.Desired.Rendered.Wants {
		if want.ID.GroupKind() != object.SecretKind {
			continue
		}

		memory[want.Key] = slices.Concat(memory[want.Key], returning[want.Key])
		former, next := pvcsUsedWith(want.ID, before), pvcsUsedWith(want.ID, after)
		if slices.Contains(withValues, want.ID) || len(memory[want.Key]) > 0 {
			memory[want.Key] = slices.Concat(memory[want.Key], former, next)
		} else if p.mayHavePasswords() {
			// It may have got its password from a lost record or from Helm. No manifest will show the connection.
			next = s.lastingPVCs(next)
			former = slices.DeleteFunc(former, func(pvc object.ID) bool { return slices.Contains(next, pvc) })
			memory[want.Key] = slices.Concat(memory[want.Key], former)
		}
	}

	kept := p.keptPasswords()
	for _, removal := range removals {
		key := removal.Item.Key
		memory[key] = slices.Concat(memory[key], pvcsUsedWith(removal.Item.ID, before))
		if kept[key] == "" {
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

// secretsWithValues returns the Secrets of the manifests that may contain a generated value.
func (p Preview) secretsWithValues() []object.ID {
	secrets := map[object.ID]*unstructured.Unstructured{}
	for _, want := range p.Desired.Rendered.Wants {
		if want.ID.GroupKind() == object.SecretKind {
			secrets[want.ID] = want.Object
		}
	}
	return generated.SecretsWithValues(p.Desired.GeneratedValues(), secrets)
}

// usesAfterApply returns the data that the objects of the manifests will fill. A custom resource stands for the PVCs
// that its operator may give it.
func (p Preview) usesAfterApply() (uses []dataUse) {
	for _, want := range p.Desired.Rendered.Wants {
		id, text := want.ID, p.Planned.Objects[want.Key]
		id.Namespace = cmp.Or(id.Namespace, p.Component.ObjectNamespace())
		use := dataUse{namespace: id.Namespace}

		if loss.IsCustom(id.GroupKind()) {
			use.pvcs = append(use.pvcs, id)
		}
		for _, mount := range loss.MountsIn(id, text) {
			if fills(id, mount) {
				use.pvcs = append(use.pvcs, mount.PVC)
			}
		}
		if len(use.pvcs) > 0 {
			use.secrets = secretsNamedBy(id, text)
			uses = append(uses, use)
		}
	}
	return uses
}

func pvcsUsedWith(secret object.ID, uses []dataUse) (pvcs []object.ID) {
	for _, use := range uses {
		if use.needs(secret) {
			pvcs = append(pvcs, use.pvcs...)
		}
	}
	return pvcs
}
