package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const (
	withItsOwner  = "will be deleted with its owner"
	losesItsOwner = "will lose its owner"
	lostByOwner   = "Data would be deleted with its owner"
)

// secretNamed returns a Secret. Further metadata may follow its name.
func secretNamed(name string) string {
	return "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: {a: b}}\n---\n"
}

// ownerStory applies manifests with an owner, and a ConfigMap. The component adopts any object afterwards.
func ownerStory(t *testing.T, owner string) *story {
	t.Helper()
	s := newRig(t).story("c", settings+"---\n"+owner)
	s.component.Defaults.Adoption = component.AdoptAlways
	s.mustApply()
	return s
}

func TestAPlanSaysThatAnAdoptedObjectIsDeletedWithItsOwner(t *testing.T) {
	t.Parallel()
	const warning = withItsOwner + "\n Secret/NAMESPACE/login   owned by ConfigMap/NAMESPACE/sealed\n"
	annotated := func(annotation string) string {
		return "{apiVersion: v1, kind: ConfigMap, metadata: {name: sealed, annotations: {terraform-provider-component/" +
			annotation + "}}, data: {a: b}}"
	}

	for name, owner := range map[string]string{
		"a recreation": annotated("update-policy: recreate"),
		"a purge":      annotated("purge-order: '0'"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := ownerStory(t, configMap("sealed"))
			s.create(secretNamed("login" + s.ownedBy("ConfigMap/sealed")))
			s.write(settings + secretNamed("login") + owner)
			s.wantSays(s.planWarnings(), warning)
		})
	}

	t.Run("the apply repeats it, and the advice keeps the object", func(t *testing.T) {
		t.Parallel()
		s := ownerStory(t, configMap("sealed"))
		uid := s.create(secretNamed("login" + s.ownedBy("ConfigMap/sealed")))[0].GetUID()
		s.write(settings + secretNamed("login") + annotated("update-policy: recreate"))
		said := text(s.mustPlan().Checked.AdoptionWarnings)
		s.wantSays(said, warning)

		s.runAdvised(said)
		s.wantOmits(s.planWarnings(), withItsOwner)
		s.mustApply()
		s.compare(uid, s.mustLive("Secret/login").GetUID())
	})
}

func TestAnObjectThatStaysOutlivesItsPrunedOwner(t *testing.T) {
	t.Parallel()
	reader := readingLogin(workload("Deployment", "web", ""))
	for name, test := range map[string]struct{ owner, after string }{
		"it is in the manifests":      {"ConfigMap/sealed", secretNamed("login")},
		"an object is between them":   {"ConfigMap/between", secretNamed("login")},
		"the owner must be absent":    {"ConfigMap/sealed", secretNamed("login") + withReconcilePolicy("absent", configMap("sealed"))},
		"it only stays for some pods": {"ConfigMap/sealed", reader},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := ownerStory(t, configMap("sealed"))
			s.create(configMap("between" + s.ownedBy("ConfigMap/sealed")))
			uid := s.create(secretNamed("login" + s.ownedBy(test.owner)))[0].GetUID()
			s.write(settings + secretNamed("login") + configMap("sealed"))
			s.wantOmits(s.planWarnings(), withItsOwner, losesItsOwner)
			s.mustApply()
			s.compare(1, len(s.mustLive("Secret/login").GetOwnerReferences()))

			s.write(settings + test.after)
			s.unannounced = []string{s.place("Secret/NAMESPACE/login")} // Only the warning names that write.
			said := s.planWarnings()
			s.wantSays(said, losesItsOwner+"\n Secret/NAMESPACE/login   owned by ConfigMap/NAMESPACE/sealed\n")
			s.wantOmits(said, withItsOwner)
			s.mustApply()
			s.eventually("Kubernetes has deleted the other dependent", func() bool { return s.live("ConfigMap/between") == nil })
			s.compare(uid, s.mustLive("Secret/login").GetUID())
			s.compare(0, len(s.mustLive("Secret/login").GetOwnerReferences()))
		})
	}
}

func TestAnAdoptionSaysNothingAboutAnOwnerThatStays(t *testing.T) {
	t.Parallel()
	s := ownerStory(t, configMap("pruned")+"\n---\n"+configMap("orphan, annotations: {"+keptByPolicy+"}"))
	s.create(configMap("foreign"))
	foreign := s.ownedBy("ConfigMap/foreign")
	second := strings.NewReplacer(", ownerReferences: [", ", ", "controller: true", "controller: false").Replace(foreign)
	s.create(secretNamed("a"+foreign) + secretNamed("b"+s.ownedBy("ConfigMap/orphan")) +
		secretNamed("c"+strings.TrimSuffix(s.ownedBy("ConfigMap/pruned"), "]")+second))

	s.write(settings + secretNamed("a") + secretNamed("b") + secretNamed("c"))
	said := s.planWarnings()
	s.wantSays(said, "3 existing objects will be adopted")
	s.wantOmits(said, "will be deleted with", "owner references")
	s.mustApply()
	s.eventually("each Secret has the owner that stays", func() bool {
		owners := func(id string) int { return len(s.mustLive(id).GetOwnerReferences()) }
		return owners("Secret/a") == 1 && owners("Secret/b") == 1 && owners("Secret/c") == 1
	})
}

func TestAnAdoptedPVCIsNotLostWithAnOwnerOfAnyKind(t *testing.T) {
	t.Parallel()
	for kind, manifest := range map[string]string{
		"Deployment.apps": workload("Deployment", "web", ""),
		// The PVC does not come from a template of this StatefulSet.
		"StatefulSet.apps": workload("StatefulSet", "web", ""),
		"ConfigMap":        configMap("web"),
	} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			s := ownerStory(t, manifest)
			s.giveClaim(kind+"/web", "data")
			s.write(settings + "---\n" + volumeClaim)
			_, err := s.plan()
			s.wantError(err, lostByOwner, "PersistentVolumeClaim/NAMESPACE/data", kind+"/NAMESPACE/web")

			s.runAdvised(full(err))
			s.mustApply()
			s.mustDestroy()
			s.compare(true, s.mustLive(dataClaim).GetDeletionTimestamp() == nil)
		})
	}

	t.Run("in a later prune, a replacement or a destroy", func(t *testing.T) {
		t.Parallel()
		owner := workload("Deployment", "web", "")
		s := ownerStory(t, owner)
		s.giveClaim("Deployment.apps/web", "data")
		s.write(settings + "---\n" + volumeClaim + owner)
		s.mustApply()

		s.write(settings + "---\n" + volumeClaim)
		s.wantRefused(lostByOwner)
		s.write(settings)
		s.wantRefused(lostByOwner)
		_, err := s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience})
		s.wantError(err, lostByOwner)
		err = s.destroy()
		s.wantError(err, lostByOwner)
		s.mustLive("ConfigMap/settings")

		s.runAdvised(full(err))
		s.mustDestroy()
		s.compare(true, s.mustLive(dataClaim).GetDeletionTimestamp() == nil)
	})

	t.Run("unless the plan names its loss", func(t *testing.T) {
		t.Parallel()
		s := databaseStory(t, "delete-policy: delete")
		s.component.Defaults.Adoption = component.AdoptAlways
		s.write(configMap("x") + "\n---\n" + claimNamed("orders-1"))
		s.wantSays(s.planWarnings(), ordersNamed, withItsOwner+"\n "+ordersClaim)
	})

	t.Run("a destroy deletes the component's own PVC", func(t *testing.T) {
		t.Parallel()
		s := ownerStory(t, volumeClaim)
		s.rig.apply("operator", claimNamed("data"+s.ownedBy("ConfigMap/settings")))
		s.mustDestroy()
		s.compare(true, s.live(dataClaim) == nil)
	})
}
