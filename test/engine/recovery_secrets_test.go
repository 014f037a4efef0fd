package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/test/support/backup"
)

func TestARestoreWithoutSecrets(t *testing.T) {
	t.Parallel()
	const login = "Secret/login"

	t.Run("another backup has them", func(t *testing.T) {
		s := installedServer(t, serverChart{statefulSet: true})
		password := s.serverPassword()
		saved := backup.Take(t, s.others.Dynamic(), s.namespace)

		s.loseObjects(login)
		s.wantOmits(text(s.warningsOfRefresh())+s.planWarnings(), "password", "backup")

		s.loseObjects(serverRecord)
		s.wantSays(s.restoreWarning(), "Component NAMESPACE/c has lost 1 Secret", "Secret/NAMESPACE/login")

		saved.Restore(t, s.others.Dynamic(), nil)
		s.compare("", text(s.warningsOfRefresh()))
		s.wantApplyCreates("")
		s.compare(password, s.serverPassword())
	})

	for name, storesRefresh := range map[string]bool{"the password is known": false, "after a stored refresh": true} {
		t.Run(name, func(t *testing.T) {
			s := installedServer(t, serverChart{})
			password := s.serverPassword()

			s.loseObjects(serverRecord)
			s.wantOmits(text(s.warningsOfRefresh()), "password", "backup")

			s.loseObjects(login)
			if storesRefresh {
				s.refresh()
			}
			s.wantSays(s.restoreWarning(), "create them with their former passwords")

			s.create("{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {password: " + password + "}}")
			s.wantOmits(text(s.warningsOfRefresh()), "password", "backup")
			s.wantApplyCreates("")
			s.compare(password, s.serverPassword())
		})
	}
}

func TestLostSecretsThatNoDataNeeds(t *testing.T) {
	t.Parallel()
	const temporary = "\n---\n{apiVersion: v1, kind: Secret, data: {k: dg==}, metadata: {name: token, " +
		"annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded}}}"
	const lasting = "\n---\n{apiVersion: v1, kind: Secret, data: {k: dg==}, metadata: {name: token}}"

	for name, c := range map[string]struct {
		manifests string
		lost      []string
	}{
		"the component has no PVC":        {deploymentOf("web", "") + lasting, []string{serverRecord, "Secret/token"}},
		"the provider has deleted a hook": {volumeClaim + temporary, []string{serverRecord}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", c.manifests)
			s.mustApply()

			s.loseObjects(c.lost...)
			said := text(s.warningsOfRefresh())
			s.wantSays(said, "The record of component NAMESPACE/c no longer exists")
			s.wantOmits(said, "password")
		})
	}
}
