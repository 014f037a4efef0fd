package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestADestroyKeepsTheDataOfAHelmRelease(t *testing.T) {
	s := newHelmRelease(t, "helm3", "")
	manifests := volumeClaim + "\n---\n" + dbWith(deletesWithSet) + "\n---\n" + deletable(uploadsClaim) + "\n---\n" + configMap("x")
	s.template(manifests)
	s.must(s.upgrade())
	s.awaitOwner("data-db-0")
	s.importIt()
	s.takeOver()

	// The objects themselves must say so.
	s.remove("Secret/component.c")
	s.mustApply()

	s.refresh()
	s.wantSays(s.deletionWarnings(), "PersistentVolumeClaim/NAMESPACE/data   it existed before the component")
	s.mustDestroy()
	s.wantExisting(false, dbSet, "ConfigMap/x")
	s.compare("data data-db-0", s.lastingClaims())
}

func TestOnlyItsCreatorDeletesAKeptPVC(t *testing.T) {
	t.Parallel()
	for name, isDeleted := range map[string]bool{"c": true, "other": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			first := r.story("c", settings+"---\n"+volumeClaim)
			first.mustApply()
			r.awaitBound("data")
			first.write(settings)
			first.mustApply()
			first.mustDestroy()

			next := r.story(name, volumeClaim)
			next.component.Defaults.Adoption = component.AdoptNever
			if !isDeleted {
				next.wantRefused("adoption")
				next.component.Defaults = first.component.Defaults
			}
			next.mustApply()
			next.mustDestroy()
			r.compare(isDeleted, r.lastingClaims() == "")
		})
	}
}
