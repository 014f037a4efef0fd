package leave

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// passwordFor returns the data whose password an object may have, if that data stays. The name can be empty.
func (d *decider) passwordFor(item record.Item) (data string, found bool) {
	// With the reconcile policy absent, the user asks for the deletion.
	if item.ID.GroupKind() != object.SecretKind || d.unwanted.Has(item.Key) {
		return "", false
	}
	data, found = d.passwords()[item.Key]
	return data, found
}

// mayGetPassword reports whether the rule for passwords decides about a Secret. Its reason tells more than that of pods.
func (f *Fate) mayGetPassword() bool { return !f.Stays() || f.Reason == Required }

// findPasswords returns the Secrets that may have the password for data that stays: that data, by key. A database reads its
// password only when it initialises its volume, so the data is useless without it. Each occasion has other evidence.
func (d *decider) findPasswords() map[string]string {
	switch d.Occasion {
	case Prune:
		return d.passwordsInPrune()
	case Resume:
		return d.passwordsInResume()
	case DestroyPlan:
		fates := d.ownFates(d.Leaving)
		return d.searchAmong(fates, fates.Losses().NamedLosses()).passwords(fates, !d.Live.HasNoPasswords)
	case Destroy, Replace:
		return d.passwordsInDeletion()
	}
	return nil
}

// ownFates returns the fates that objects have before any password is kept.
func (d *decider) ownFates(items []record.Item) Fates {
	fates := make(Fates, len(items))
	for i, item := range items {
		fates[i] = d.ownFateOf(item)
	}
	d.addLosses(fates)
	return fates
}

// passwordsInResume keeps all generated passwords if objects with volumes leave. A create destroys no existing data.
func (d *decider) passwordsInResume() map[string]string {
	if !slices.ContainsFunc(d.Leaving, func(item record.Item) bool { return loss.HasVolumes(item.ID.GroupKind()) }) {
		return nil
	}

	kept := map[string]string{}
	for _, item := range d.Leaving {
		if slices.Contains(d.Live.SecretsWithValues, item.ID) {
			kept[item.Key] = ""
		}
	}
	return kept
}

// passwordsInDeletion keeps the Secrets that the plan has announced, and those of data that no plan knew. A replacement has
// no plan, and a destroy keeps the data that is newer than its plan. The next create reads the generated values from
// these Secrets, so that a database still accepts its password.
func (d *decider) passwordsInDeletion() map[string]string {
	fates := d.ownFates(d.Leaving)
	// Only with volumes does data depend on the passwords that the create of a replacement gets.
	keepsAll := d.Occasion == Replace && fates.HaveVolumes()

	found := map[string]string{}
	if !keepsAll && len(d.Live.SecretsWithValues) > 0 {
		found = d.searchAmong(fates, d.Approved.Losses).passwords(fates, true)
	}

	kept := map[string]string{}
	for _, item := range d.Leaving {
		data, isFound := found[item.Key]
		mayHaveValue := slices.Contains(d.Live.SecretsWithValues, item.ID)
		if slices.Contains(d.Approved.Passwords, item.Key) || mayHaveValue && (keepsAll || isFound) {
			kept[item.Key] = data
		}
	}
	return kept
}
