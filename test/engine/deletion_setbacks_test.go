package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Whatever happens during a prune, its objects leave the component, or the error says why not and the next apply goes on.
func TestAPruneMeetsASetback(t *testing.T) {
	testneed.Slow(t)
	ordinary := []setback{{editedByOthers, 1}, {deletedByOthers, 1}, {replacedByOthers, 1}, {deletionsFail, 1}}
	withSetbacks(t, ordinary, func(r *rig, m *troublemaker) {
		const orphan = "ConfigMap/NAMESPACE/orphan"
		deleted := []string{"ConfigMap/NAMESPACE/leaves", "StatefulSet.apps/NAMESPACE/db"}
		r.create(claimNamed("uploads"))
		c := r.newCrowd(annotatedMap("settings", "", "old") + annotatedMap("leaves", "", "old") +
			annotatedMap("orphan", keptByPolicy, "old") + leavingDatabase)
		c.spare(reported, "PersistentVolumeClaim/uploads")

		c.write(annotatedMap("settings", "", "new"))
		c.unannounced = []string{r.place(orphan)}
		m.disturb("settings", append(deleted, orphan)...)
		_, err := c.apply()
		m.end()

		if err != nil && m.kind.mayFailDeletion() {
			// A webhook also stops the release of an orphan.
			c.offeredIn(full(err), `Object cannot be (deleted: StatefulSet\S+/db|released: ConfigMap\S+/orphan): \w`)
			_, err = c.apply()
		}
		c.must(err)
		c.wantNothingToDo()
		m.wantLeftToOthers()
		for _, id := range deleted {
			if m.left[id] == nil && c.live(id) != nil {
				c.Errorf("%s still exists", id)
			}
		}
		if isGone := m.struck[orphan] && m.kind == deletedByOthers; !isGone && m.left[orphan] == nil {
			c.compare([]string(nil), c.ourMarks(c.mustLive(orphan)))
		}
	})
}
