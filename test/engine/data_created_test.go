package engine_test

import (
	"cmp"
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

// Reverting the commit with an import block removes the resource, and so destroys the component.
func TestARevertedImportKeepsTheData(t *testing.T) {
	t.Parallel()
	manifestsWith := func(retention string) string {
		return volumeClaim + "\n---\n" + dbWith(retention) + "\n---\n" + deletable(uploadsClaim) + "\n---\n" + configMap("x")
	}
	update := func(s *story) {
		s.write(manifestsWith(deletesWithSet) + "\n---\n" + claimNamed("later"))
		s.mustApply()
		s.awaitBound("later")
	}
	updateWithoutRecord := func(s *story) {
		s.remove("Secret/component.c")
		update(s)
	}

	for name, c := range map[string]struct {
		// retention is empty for a replacement, because the new StatefulSet counts its PVCs as created.
		retention   string
		lacksRecord bool
		defaults    component.Defaults
		between     func(*story)
	}{
		"at once":                            {retention: deletesWithSet, between: func(*story) {}},
		"after an update":                    {retention: deletesWithSet, between: update},
		"after an import without the record": {retention: deletesWithSet, lacksRecord: true, between: func(*story) {}},
		"after the loss of the record":       {retention: deletesWithSet, between: updateWithoutRecord},
		"after that loss with recreations": {
			retention: deletesWithSet,
			defaults:  component.Defaults{Update: component.UpdateRecreate},
			between:   updateWithoutRecord,
		},
		"after a replacement": {between: (*story).replaceWithItsPolicy},
		"after a replacement that never adopts": {
			defaults: component.Defaults{Adoption: component.AdoptNever},
			between:  (*story).replaceWithItsPolicy,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", manifestsWith(c.retention))
			s.component.Defaults.Adoption = cmp.Or(c.defaults.Adoption, s.component.Defaults.Adoption)
			s.component.Defaults.Update = cmp.Or(c.defaults.Update, s.component.Defaults.Update)
			s.mustApply()
			s.awaitBound("data")
			s.awaitBound("data-db-0")
			if c.retention != "" {
				s.awaitOwner("data-db-0")
			}
			if c.lacksRecord {
				s.remove("Secret/component.c")
			}

			s.importAgain()
			c.between(s)

			// The PVC with the policy delete, and the one that the resource has created, are deleted.
			s.refresh()
			s.wantSays(s.deletionWarnings(), "PersistentVolumeClaim/NAMESPACE/data   it existed before the component")
			s.mustDestroy()
			s.wantExisting(false, dbSet, "ConfigMap/x")
			s.compare("data data-db-0", s.lastingClaims())
		})
	}
}
