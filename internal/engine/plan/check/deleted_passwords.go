package check

import (
	"context"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// deletedPasswords warns if a prune deletes a generated password although its workload and volume stay, as after
// existingSecret. The prune does not keep that Secret, because the user may be replacing a leaked key.
//
// A postponed deletion counts, too. By its turn, the state no longer shows that the workload has used the Secret.
func deletedPasswords(_ context.Context, f *findings) []notice.Notice {
	base := f.request.Preview.Baseline
	removals := f.removalsNowOrLater()
	if base.Prior == nil || base.Record == nil || len(removals) == 0 {
		return nil
	}

	leaving := generated.WithoutTimes(base.Record.Generated)
	for _, change := range f.changeSet.Changes {
		// A workload that stays leaves its volumes in the cluster, like an orphan. A CronJob only visits those of others.
		if change.Recorded != nil && change.ID.Kind != "CronJob" {
			removals = append(removals, &record.Removal{Item: *change.Recorded, Orphan: true})
		}
	}
	passwords := preview.VolumePasswords(base.Prior, removals, f.losses)
	if len(passwords) == 0 {
		return nil
	}

	// A value that another manifest has is not lost, as when the Secret only gets a new name.
	for _, change := range f.changeSet.Changes {
		for _, id := range generated.ContainedIn(leaving, change.Object) {
			delete(leaving, id)
		}
	}
	return notice.DeletedPasswords(slices.DeleteFunc(passwords, func(password preview.VolumePassword) bool {
		live := f.live[password.Secret.Item.ID]
		return !password.Workload.Orphan || live == nil || len(generated.ContainedIn(leaving, live)) == 0
	}))
}
