package notice

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

var topicDeletedPasswords = &topic{
	title:  "Component {component} will lose the generated {password|passwords} in {n} {Secret|Secrets}",
	threat: threat.LostVolume,
	closing: " The volumes stay, and a database on them still expects its first password. " +
		"Before you apply, copy that password to the Secret that the pods will read, or change it in the database.",
	complete: true,
}

// DeletedPasswords names the Secrets with generated passwords that a prune deletes, although their workloads stay.
func DeletedPasswords(passwords []preview.VolumePassword) (notices []Notice) {
	named := map[string]bool{}
	for _, password := range passwords {
		secret := password.Secret.Item.Key
		if !named[secret] {
			notices = append(notices, noticeAbout(topicDeletedPasswords, secret, "used by "+password.Workload.Item.Key))
		}
		named[secret] = true
	}
	return notices
}

// lostPasswords names the Secrets that a destroy deletes, although the volumes of a StatefulSet that uses them stay.
// The next installation would generate another password for the old data. The lines end the warning about these
// volumes.
func lostPasswords(prefix string, removals []*record.Removal, losses preview.Losses, prior *record.Prior) []string {
	var secrets []string
	for _, password := range preview.VolumePasswords(prior, removals, losses) {
		// The warning only lists the volumes that a deleted StatefulSet has created.
		item := password.Workload.Item
		if !password.Workload.Orphan && orphansPVCs(prior, item) && len(pvcsThatStay(item, prior.Objects[item.Key])) > 0 {
			secrets = append(secrets, password.Secret.Item.ID.String())
		}
	}
	if len(secrets) == 0 {
		return nil
	}

	slices.Sort(secrets)
	return []string{
		" The volumes outlive " + strings.Join(slices.Compact(secrets), ", ") +
			". If its password was generated, that is lost with the Secret, but a database still expects it.",
		" To keep it, first annotate the Secret with " + prefix +
			"/delete-policy=orphan. To start empty, delete the PVCs after the destroy.",
	}
}
