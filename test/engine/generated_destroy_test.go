package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// drawnLogin generates its password without a lookup.
const drawnLogin = `{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {password: "{{ randAlphaNum 16 | b64enc }}"}}`

func TestAReinstallationGetsThePasswordOfItsVolumes(t *testing.T) {
	t.Parallel()
	for name, login := range map[string]string{"with a lookup": lazyLogin, "without one": drawnLogin} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", login+readingLogin(dbWith(""))+vendorToken("unread"))
			s.component.Defaults.Adoption = component.AdoptNever
			s.mustApply()
			password, volumes := s.serverPassword(), s.volumesByClaim()

			// The second record must know again that the password is a generated one.
			for range 2 {
				s.wantSays(s.deletionWarnings(), "2 objects of component NAMESPACE/c will stay",
					"Secret/NAMESPACE/login   it may have the password", "To start empty, delete a password together with its PVCs")
				s.mustDestroy()
				s.wantReleased("Secret/login")
				s.compare(true, s.live("Secret/unread") == nil)

				s.mustApply()
				s.compare(password, s.serverPassword())
			}
			s.compare(volumes, s.volumesByClaim())
		})
	}
}

func TestADestroyAfterATakeoverKeepsThePasswordThatHelmHasGenerated(t *testing.T) {
	s := newHelmRelease(t, "helm3", lazyLogin+readingLogin(dbWith("")))
	s.must(s.upgrade())
	password := s.serverPassword()
	s.importIt()
	s.mustApply()

	s.mustDestroy()
	s.compare(password, s.serverPassword())
}

func TestADestroyLeavesASecretOnlyBesideAPVC(t *testing.T) {
	t.Parallel()
	for name, manifests := range map[string]string{
		"the PVC is deleted":            drawnLogin + uploadsClaim + readingLogin(mounting("db", "uploads")),
		"the StatefulSet takes its PVC": drawnLogin + readingLogin(dbWith(deletesWithSet)),
		"nothing was generated":         vendorToken("login") + readingLogin(dbWith("")),
		"a generated value only restarts pods": vendorToken("login") + strings.Replace(readingLogin(dbWith("")),
			"{labels:", `{annotations: {rollme: "r{{ randAlphaNum 5 }}"}, labels:`, 1),
		"the Secret asks for its deletion": deletable(drawnLogin) + readingLogin(dbWith("")),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", manifests)
			s.mustApply()
			s.wantOmits(s.deletionWarnings(), "Secret")
			s.mustDestroy()
			s.compare(true, s.live("Secret/login") == nil)
		})
	}
}

func TestAPasswordOutlivesTheManifestsOfItsVolume(t *testing.T) {
	t.Parallel()
	whole := drawnLogin + uploadsClaim + readingLogin(mounting("db", "uploads"))
	withoutVolume := drawnLogin + readingLogin(workload("Deployment", "db", ""))
	for name, test := range map[string]struct {
		then  func(*story)
		stays bool
	}{
		"in a destroy":     {func(s *story) { s.mustDestroy() }, true},
		"in a replacement": {func(s *story) { s.deleteUnplanned() }, true},
		"in a later prune": {func(s *story) {
			s.template(settings)
			s.wantSays(s.planWarnings(), "Secret/NAMESPACE/login   it may have the password for "+uploadsID)
			s.mustApply()
		}, true},
		"until the user deletes the PVC": {func(s *story) {
			s.remove(uploadsID)
			s.mustDestroy()
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", whole)
			s.mustApply()
			password := s.serverPassword()
			s.template(withoutVolume)
			s.mustApply()
			s.template(settings + "---\n" + withoutVolume)
			s.mustApply()

			test.then(s)
			s.compare(test.stays, s.live("Secret/login") != nil)
			if test.stays {
				s.template(whole)
				s.mustApply()
				s.compare(password, s.serverPassword())
			}
		})
	}
}

// After the failure, the state no longer shows that the StatefulSet has read the Secret.
func TestAFailedSwitchToAnotherSecretKeepsThePassword(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", drawnLogin+readingLogin(dbWith("")))
	s.component.MissingNamespaces = component.DoNotCreateMissingNamespaces
	s.create(vendorToken("vault"))
	s.mustApply()
	password := s.serverPassword()

	switched := readingSecret("vault", dbWith(""))
	s.template(switched + "\n---\n" + configMap("last, namespace: NAMESPACE-absent, annotations: {terraform-provider-component/apply-order: '1'}"))
	s.refresh()
	_, err := s.execute(t.Context(), nil)
	s.wantError(err, "NAMESPACE-absent")
	s.wantSays(s.prior.Objects[s.place("StatefulSet.apps/NAMESPACE/db")], "vault")

	s.template(switched)
	s.mustApply()
	s.compare(password, s.serverPassword())
}

func TestDataThatIsNewerThanThePlanOfADestroyKeepsItsPassword(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.installDatabases(databaseType)
	s := r.chartStory("c", ordersDatabase("", "secret: login")+drawnLogin)
	s.mustApply()
	request := engine.Deletion{Identity: s.identity(), Prior: *s.prior, Approved: s.planDelete(), Timeout: patience}
	s.giveClaim(ordersID, "orders-1")

	_, err := s.runDeletion(t.Context(), request)
	s.wantError(err, "the plan has not named its data")
	s.decideAsAdvised(err, "annotate")
	warnings, err := s.runDeletion(t.Context(), request)
	s.must(err)
	s.wantSays(text(warnings), "Secret/NAMESPACE/login   may contain a generated password")
	s.wantReleased("Secret/login")
}

func TestAPasswordLeavesFirstInADestroy(t *testing.T) {
	t.Parallel()
	login := strings.Replace(drawnLogin, "{name: login}", "{name: login, annotations: {terraform-provider-component/delete-order: '1'}}", 1)
	s := newRig(t).chartStory("c", login+readingLogin(dbWith("")))
	s.mustApply()

	isSafe := false
	s.wire.onceBefore(writesTo("statefulsets/db"), func() { isSafe = s.isUnowned("Secret/login") })
	s.mustDestroy()
	s.compare(true, isSafe)
}

func TestAPasswordThatAnotherComponentHasJustLeftBlocksNoNamespace(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	base := r.story("base", ownNamespace+claimNamed("uploads"+inOwn))
	base.mustApply()
	app := r.chartStory("app", strings.ReplaceAll(drawnLogin+readingLogin(mounting("db", "uploads")),
		"metadata: {name:", "metadata: {namespace: NAMESPACE-own, name:"))
	app.mustApply()

	request := engine.Deletion{Identity: base.identity(), Prior: *base.prior, Approved: base.planDelete(), Timeout: patience}
	app.mustDestroy()
	app.wantReleased("Secret/NAMESPACE-own/login")
	_, err := base.runDeletion(t.Context(), request)
	r.must(err)
	r.compare(true, r.live(ownNamespaceID) == nil)
}

// A user who deletes the mistaken volume together with its password would lose that of the real one.
func TestAKeptPasswordNamesAllItsVolumes(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", drawnLogin+readingLogin(dbWith("")))
	s.mustApply()
	s.writeTemplate(drawnLogin + readingLogin(setWithClaims("other")))
	s.mustApply()
	s.wantSays(s.deletionWarnings(), "data-db-*", "data-other-*", "it may have the password for PersistentVolumeClaim/")
}
