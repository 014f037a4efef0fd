package leave

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
)

// passwordsInPrune is [passwordSearch.passwords] for an update, whose remaining objects can also use a Secret, or hand on
// its password.
func (d *decider) passwordsInPrune() map[string]string {
	if !d.mayHavePasswords() {
		return nil
	}

	s, leaving, staying := d.searchInPrune()
	secrets := s.deletedSecrets(leaving, d.mayHaveGeneratedSecrets())
	found := s.ofRemembered(secrets)
	maps.Copy(found, s.ofUsers(secrets, staying))

	// A Secret can go if the passwords for its PVCs are known to outlive it. That is so if a chart renames the Secret, or if
	// it only has something like the key of a vendor.
	if len(found) > 0 && !d.prior.Private.Lost && d.rendersAllGenerated() {
		served := d.pvcsWithPasswords()
		before := d.recordBeforeApply().Keys()
		for _, secret := range secrets {
			pvcs := s.rememberedBy(secret)
			// An unfinished apply has decided to keep the Secret, and may have replaced the values that showed why.
			wasKept := len(pvcs) > 0 && before[secret.Key] != nil && before[secret.Key].Phase == record.DeletionScheduled
			if !wasKept && served.HasAll(pvcs...) {
				delete(found, secret.Key)
			}
		}
	}

	maps.Copy(found, s.ofUsers(secrets, leaving))
	return found
}

// pvcsWithPasswords returns the PVCs for which the manifests have a Secret with a generated value of the record.
func (d *decider) pvcsWithPasswords() sets.Set[object.ID] {
	valuesIn := generated.SearchFor(generated.WithoutTimes(d.recordBeforeApply().Generated))
	uses := d.usesAfterApply()

	var pvcs []object.ID
	for _, want := range d.Manifests.Wants {
		if want.ID.GroupKind() == object.SecretKind && len(valuesIn(want.Object)) > 0 {
			pvcs = append(pvcs, uses.pvcsWith(want.ID)...)
		}
	}
	return sets.New(pvcs...).Insert(d.searchAmong(nil, nil).lastingPVCs(pvcs)...)
}

// mayHavePasswords reports whether a Secret in the state may have a generated value.
func (d *decider) mayHavePasswords() bool {
	if d.Baseline.IsCreate() {
		return false
	}
	remembers := func(item record.PrivateItem) bool { return len(item.PasswordOf) > 0 }
	return d.mayHaveGeneratedSecrets() || slices.ContainsFunc(d.prior.Private.Inventory, remembers)
}

// searchInPrune returns the search among the objects of the state. leaving have their fates before any password is kept.
// staying are those that remain in the manifests, as if they were orphaned.
func (d *decider) searchInPrune() (s passwordSearch, leaving, staying Fates) {
	var items []record.Item
	for _, item := range d.stateItems() {
		if item.OwnedByOthers || IsUnprunedHook(item, d.MovesTo) {
			continue
		}

		// The state has no text of a workload that somebody has deleted already, but its PVCs may still exist.
		item.Planned = d.recorded[item.Key].Planned
		if d.wanted.Has(item.Key) {
			staying = append(staying, &Fate{Item: item, Action: Orphan})
		} else {
			items = append(items, item)
		}
	}

	leaving = d.ownFates(items)
	return d.searchAmong(leaving, leaving.Losses().NamedLosses()), leaving, staying
}

// recordBeforeApply returns the record without the values that the running apply has generated. It may be nil.
func (d *decider) recordBeforeApply() *record.Record {
	return cmp.Or(d.Baseline.Initial, d.Baseline.Record)
}

// mayHaveGeneratedSecrets reports whether templates may have generated a password for the component.
func (d *decider) mayHaveGeneratedSecrets() bool {
	rec := d.recordBeforeApply()
	return !KnowsGenerated(d.prior, rec) || len(generated.WithoutTimes(rec.Generated)) > 0
}

// KnowsGenerated reports whether a record has all values that were generated for its component. Neither a lost record nor a
// Helm release tells them. rec may be nil.
func KnowsGenerated(prior *record.Prior, rec *record.Record) bool {
	return !prior.Private.Lost && record.KeepsGenerated(rec) && !record.TakingOver(rec)
}

// rendersAllGenerated reports whether the manifests are known to contain each generated value of the record.
func (d *decider) rendersAllGenerated() bool {
	rec := d.recordBeforeApply()
	if !record.KeepsGenerated(rec) {
		return false
	}

	missing := generated.WithoutTimes(rec.Generated)
	valuesIn := generated.SearchFor(missing)
	for _, want := range d.Manifests.Wants {
		for _, id := range valuesIn(want.Object) {
			delete(missing, id)
		}
	}
	return len(missing) == 0
}
