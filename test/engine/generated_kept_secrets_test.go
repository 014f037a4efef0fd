package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// renamedApp returns a component whose prune has kept the Secret web. before runs before the first apply, and between
// before the prune.
func renamedApp(t *testing.T, before, between func(*story)) *story {
	app := func(name string) string {
		return deletedNamespace("NAMESPACE") + lazyLogin + "\n---\n" + volumeClaim + readingSecret(name, mounting(name, "data")) + vendorToken(name)
	}
	s := newRig(t).chartStory("c", app("web"))
	if before != nil {
		before(s)
	}
	s.mustApply()
	if between != nil {
		between(s)
	}

	s.template(app("server"))
	s.mustApply()
	s.mustLive("Secret/web")
	return s
}

func TestAKeptSecretGoesWithItsNamespace(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ before, between func(*story) }{
		"the component has created it": {},
		"it was adopted":               {before: func(s *story) { s.create(vendorToken("web")) }},
		"somebody has added a key before the prune": {between: func(s *story) {
			s.editAs("Mozilla", "Secret/web", `{"stringData": {"more": "by hand"}}`)
			// The times of field managers have whole seconds.
			edited := time.Now().Unix()
			s.eventually("the next second begins", func() bool { return time.Now().Unix() > edited })
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := renamedApp(t, test.before, test.between)

			s.refresh()
			_, warnings := s.passed(s.anotherProcess().PlanDelete(s.Context(), s.identity(), *s.prior))
			s.wantSays(titled(warnings, "will be deleted with"), "Secret/web")
			s.mustDestroy()
			s.compare(true, s.live("Namespace/NAMESPACE") == nil)
		})
	}
}

func TestAKeptSecretThatOthersUseBlocksItsNamespace(t *testing.T) {
	t.Parallel()
	s := renamedApp(t, nil, nil)
	s.rig.apply("argocd-controller", "{apiVersion: v1, kind: Secret, metadata: {name: web, labels: {team: other}}}")

	s.wantError(s.destroy(), "still in use", "Secret/web")
	s.mustLive("Secret/web")
}

func TestAKeptSecretGoesWithAPrunedNamespace(t *testing.T) {
	t.Parallel()
	app := func(name string) string {
		objects := volumeClaim + readingSecret(name, mounting(name, "data")) + vendorToken(name)
		return deletedNamespace("NAMESPACE-own") + strings.ReplaceAll(objects, "metadata: {name:", "metadata: {namespace: NAMESPACE-own, name:") + "\n---\n" + lazyLogin
	}
	s := newRig(t).chartStory("c", app("web"))
	s.mustApply()
	s.template(app("server"))
	s.mustApply()
	s.mustLive("Secret/NAMESPACE-own/web")

	s.template(lazyLogin)
	s.wantSays(titled(s.mustPlan().Checked.Warnings, "will be deleted with"), "Secret/web")
	s.mustApply()
	s.compare(true, s.live(ownNamespaceID) == nil)
}

func TestAPruneDeletesSecretsThatOpenNoVolume(t *testing.T) {
	t.Parallel()
	const registry = "\n---\n{apiVersion: v1, kind: Secret, type: kubernetes.io/dockerconfigjson, metadata: {name: registry}, " +
		`stringData: {.dockerconfigjson: '{"auths": {}}'}}` + "\n---\n"
	database := withPodSpec(readingLogin(dbWith("")), "imagePullSecrets: [{name: registry}]")
	reader := strings.Replace(readingSecret("reader", mounting("reader", "data")), "claimName:", "readOnly: true, claimName:", 1)
	s := newRig(t).chartStory("c", volumeClaim+registry+lazyLogin+database+reader+vendorToken("reader"))
	s.mustApply()

	s.template(volumeClaim)
	s.mustApply()
	s.compare(true, s.live("Secret/registry") == nil)
	s.compare(true, s.live("Secret/reader") == nil)
	s.mustLive("Secret/login")
}

func TestARunningDatabaseKeepsItsPassword(t *testing.T) {
	t.Parallel()
	const generated = `{apiVersion: v1, kind: Secret, metadata: {name: NAME}, data: {password: "{{ randAlphaNum 16 | b64enc }}"}}`
	named := func(name string) string { return strings.Replace(generated, "NAME", name, 1) }
	database := func(secret string) string { return readingSecret(secret, dbWith("")) }
	stateless := func(secret string) string { return readingSecret(secret, workload("Deployment", "db", "")) }
	shared := func(names ...string) string {
		text := `{{ $password := randAlphaNum 16 | b64enc }}`
		for _, name := range names {
			text += "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, data: {password: '{{ $password }}'}}"
		}
		return text
	}

	for name, test := range map[string]struct {
		before, after    string
		wait             component.WaitPolicy
		isOrphan, isKept bool
	}{
		"existingSecret names another Secret": {before: named("login") + database("login"), after: database("vault"), isKept: true},
		"the apply does not wait": {
			before: named("login") + database("login"), after: database("vault"), wait: component.WaitApplied, isKept: true,
		},
		"the user has marked the Secret to keep": {
			before: named("login") + database("login"), after: database("vault"), wait: component.WaitApplied, isOrphan: true,
		},
		"the password was not generated": {
			before: named("session") + vendorToken("login") + database("login"), after: named("session") + database("vault"),
		},
		"the workload has no volume":      {before: named("login") + stateless("login"), after: stateless("vault")},
		"another Secret has the password": {before: shared("login") + database("login"), after: shared("new") + database("new")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", test.before)
			s.create(vendorToken("vault"))
			s.mustApply()
			password := s.serverPassword()
			if test.isOrphan {
				s.annotateClaim("Secret/login", "terraform-provider-component/delete-policy: orphan")
			}

			s.template(test.after)
			s.component.Wait = test.wait
			warnings := s.mustPlan().Checked.Warnings
			s.compare(test.isKept, strings.Contains(text(warnings), "it may have the password for the volumes of StatefulSet.apps/"))
			s.wantOmits(text(warnings), password)

			_, err := s.apply()
			s.must(err)
			s.wantNothingToDo()
			s.compare(test.isKept || test.isOrphan, s.live("Secret/login") != nil)
			if test.isKept {
				s.wantReleased("Secret/login")
			}
		})
	}
}

func TestAPasswordThatCameBackIsKeptAgain(t *testing.T) {
	t.Parallel()
	whole := settings + "---\n" + lazyLogin + readingLogin(dbWith(""))
	s := newRig(t).chartStory("c", whole)
	s.mustApply()
	password := s.serverPassword()

	// The successor has a new record, which lacks the password.
	s.template(settings)
	s.mustApply()
	s.mustDestroy()
	s.mustApply()

	for _, template := range []string{whole, settings, whole} {
		s.template(template)
		s.mustApply()
		s.compare(password, s.serverPassword())
	}
}
