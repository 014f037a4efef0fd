package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// strictLogin refuses an upgrade without its Secret, as the charts of databases do.
const strictLogin = `
---
{{- $live := lookup "v1" "Secret" .Release.Namespace "login" }}
{{- if and .Release.IsUpgrade (not $live) }}{{ fail "the password is missing" }}{{ end }}
{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {password: "{{ dig "data" "password" (randAlphaNum 16 | b64enc) $live }}"}}`

func TestAPruneKeepsThePasswordOfAVolumeForTheRevert(t *testing.T) {
	t.Parallel()
	keptClaim := "\n---\n" + claimWith("annotations: {helm.sh/resource-policy: keep}")
	for name, test := range map[string]struct {
		database string
		wait     component.WaitPolicy
		adoption component.AdoptionPolicy
	}{
		"a StatefulSet, where nothing may be adopted": {database: dbWith(""), adoption: component.AdoptNever},
		"a Deployment, in an apply that does not wait": {
			database: keptClaim + mounting("db", "data"), wait: component.WaitApplied, adoption: component.AdoptIfUnowned,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			const rotated = "cm90YXRlZA=="
			whole := settings + strictLogin + readingLogin(test.database) + "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: other}}"
			s := newRig(t).chartStory("c", whole)
			s.component.Defaults.Adoption = test.adoption
			s.mustApply()
			s.edit("Secret/login", `{"data": {"password": "`+rotated+`"}}`)

			s.template(settings)
			s.component.Wait = test.wait
			planned := s.mustPlan()
			details, known := planned.Preview.BriefDetails()
			s.compare(true, known)
			s.wantSays(details, "Secret/NAMESPACE/login: leaves the component, but stays in the cluster")
			s.wantSays(titled(planned.Checked.Warnings, "will stay"), "Secret/NAMESPACE/login", "may have the password for the volumes of")
			_, err := s.apply()
			s.must(err)
			s.wantNothingToDo()

			// The next apply no longer knows the workload.
			s.template(configMap("next"))
			s.component.Wait = component.WaitReady
			s.mustApply()
			s.compare(true, s.live("Secret/other") == nil)

			s.template(whole)
			s.mustApply()
			s.compare(rotated, s.serverPassword())

			// The Secret is the component's own again, and a destroy leaves it with the volume.
			s.compare(false, s.engine.Access().OwnerLabels().IsDisowned(s.mustLive("Secret/login")))
			s.mustDestroy()
			s.wantReleased("Secret/login")
		})
	}
}

func TestASecretThatReturnsRemembersItsFormerVolumes(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings+strictLogin+readingLogin(dbWith("")))
	s.mustApply()
	password := s.serverPassword()
	s.mustDestroy()

	// Nothing in these manifests connects the Secret with the PVC of the first installation.
	s.template(settings + strictLogin)
	s.mustApply()
	s.mustDestroy()
	s.wantReleased("Secret/login")
	s.wantFields(map[string]any{"Secret/login data.password": password})

	s.mustApply()
	s.remove("PersistentVolumeClaim/data-db-0")
	s.eventually("the PVC is gone", func() bool { return s.live("PersistentVolumeClaim/data-db-0") == nil })
	s.mustDestroy()
	s.wantExisting(false, "Secret/login")
}

func TestAKeptPasswordLeavesFirstAndOutlastsADestroy(t *testing.T) {
	t.Parallel()
	login := strings.Replace(strictLogin, "{name: login}", "{name: login, annotations: {terraform-provider-component/delete-order: '1'}}", 1)
	whole := settings + login + readingLogin(dbWith(""))
	s := newRig(t).chartStory("c", whole)
	s.mustApply()
	password := s.serverPassword()

	s.template(settings)
	// Despite its delete-order, the Secret must be safe if the prune fails after the StatefulSet is gone.
	isSafe := false
	s.wire.onceBefore(writesTo("statefulsets/db"), func() { isSafe = s.isUnowned("Secret/login") })
	s.mustApply()
	s.compare(true, isSafe)
	s.mustDestroy()
	s.compare(password, s.serverPassword())

	s.template(whole)
	s.mustApply()
	s.compare(password, s.serverPassword())
}

func TestTheRollbackOfARevertLeavesTheKeptPassword(t *testing.T) {
	t.Parallel()
	whole := settings + strictLogin + readingLogin(dbWith(""))
	s := newRig(t).chartStory("c", whole)
	s.component.Defaults.Adoption = component.AdoptNever
	s.component.OnNotReady = component.NotReadyRollsBack
	s.component.MissingNamespaces = component.DoNotCreateMissingNamespaces
	s.mustApply()
	password := s.serverPassword()
	s.template(settings)
	s.mustApply()

	// The revert fails before it reaches the StatefulSet.
	s.template(settings + strictLogin + "\n---\n" +
		configMap("last, namespace: NAMESPACE-absent, annotations: {terraform-provider-component/apply-order: '1'}"))
	_, err := s.execute(t.Context(), nil)
	s.wantError(err, "was rolled back")
	s.compare(password, s.serverPassword())

	s.template(whole)
	s.mustApply()
	s.compare(password, s.serverPassword())
}

func TestATakeoverKeepsThePasswordOfARemovedDatabase(t *testing.T) {
	whole := settings + strictLogin + readingLogin(dbWith(""))
	s := newHelmRelease(t, "helm3", whole)
	s.must(s.upgrade())
	password := s.serverPassword()
	s.importIt()

	s.template(settings)
	s.mustApply()
	s.template(whole)
	s.mustApply()
	s.compare(password, s.serverPassword())
}

func TestASecretThatAPredecessorHasLeftReturnsWithItsPassword(t *testing.T) {
	t.Parallel()
	const name = `"{{ .Values.secret }}"`
	login := strings.Replace(drawnLogin, "name: login", "name: "+name, 1)
	s := newRig(t).chartStory("c", login+"\n---\n"+readingSecret(name, dbWith("")))
	s.setValues(map[string]any{"secret": "login"})
	s.mustApply()
	password := s.loginData("password")

	// The successor draws another password, for another Secret.
	s.deleteForSuccessor("renamed")
	s.component.Name = "renamed"
	s.setValues(map[string]any{"secret": "other"})
	s.mustApply()

	s.setValues(map[string]any{"secret": "login"})
	s.mustApply()
	s.compare(password, s.loginData("password"))
}
