package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// Whatever happens during a rollback, the former content returns, or the message says why not.
func TestARollbackMeetsASetback(t *testing.T) {
	ordinary := []setback{{editedByOthers, 2}, {deletedByOthers, 1}, {adoptedByOthers, 1}, {updatesFail, 1}}
	withSetbacks(t, ordinary, func(r *rig, m *troublemaker) {
		configMaps := func(value string) string {
			return annotatedMap("settings", "", value) + annotatedMap("recreated", "terraform-provider-component/update-policy: recreate", value) +
				annotatedMap("last", `terraform-provider-component/apply-order: "10"`, value)
		}
		former := []string{"ConfigMap/NAMESPACE/settings", "ConfigMap/NAMESPACE/recreated"}
		added := []string{"ConfigMap/NAMESPACE/added", "StatefulSet.apps/NAMESPACE/db"}
		r.create(claimNamed("uploads"))
		c := r.newCrowd(configMaps("old"))
		c.component.OnNotReady = component.NotReadyRollsBack
		c.spare(unreached, "ConfigMap/last")
		c.spare(unnoticed, "PersistentVolumeClaim/uploads")

		c.write(configMaps("new") + annotatedMap("added", "", "new") + failingMap + leavingDatabase)
		m.disturb("fails", append(former, added...)...)
		_, err := c.apply()
		m.end()

		c.wantError(err, "rolled back")
		c.wantNoBackup("c")
		m.wantLeftToOthers()
		for _, id := range former {
			if m.left[id] != nil {
				c.wantError(err, id+": ")
			} else {
				c.compare("old", c.field(id, "data.k"))
			}
		}
		for _, id := range added {
			if m.left[id] == nil && c.live(id) != nil {
				c.compare(true, m.kind.mayFailDeletion())
				c.wantError(err, id+" stays: it cannot be deleted: StatefulSet.apps/NAMESPACE/db: ")
				c.compare(true, c.record().Keys()[c.place(id)] != nil)
			}
		}
	})
}
