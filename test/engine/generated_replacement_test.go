package engine_test

import (
	"cmp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// lookedUpLogin is a Secret whose password the chart reads back, as that of Grafana does.
const lookedUpLogin = `{{ $login := lookup "v1" "Secret" .Release.Namespace "login" }}
apiVersion: v1
kind: Secret
metadata: {name: login}
data:
  password: {{ if $login }}{{ $login.data.password }}{{ else }}{{ randAlphaNum 16 | b64enc }}{{ end }}
---
`

func TestAReplacementPlansTheSameAfterItsDeletion(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	const (
		unlessLogin = `{{ if not (lookup "v1" "Secret" .Release.Namespace "login") }}`
		plainLogin  = `{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: "{{ randAlphaNum 16 }}"}}` + "\n---\n"
		ownAddress  = `{apiVersion: v1, kind: Service, metadata: {name: own}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login},
  stringData: {password: "ip-{{ dig "spec" "clusterIP" "" (lookup "v1" "Service" .Release.Namespace "own") }}"}}
---
`
	)
	for name, test := range map[string]struct {
		template, newName string
		losesRecord       bool
		// isTainted means that Terraform does not name the instance that the create replaces.
		isTainted bool
		// withoutRefresh means that the plan cannot tell that the component is tainted, either.
		withoutRefresh bool
		keepsPassword  bool
	}{
		"the chart looks up its password":  {template: lookedUpLogin},
		"the component is renamed":         {template: lookedUpLogin, newName: "renamed"},
		"the record is lost":               {template: lookedUpLogin, losesRecord: true},
		"the password is transformed":      {template: strings.Replace(lookedUpLogin, "16", "16 | lower", 1), newName: "renamed"},
		"the Secret stays beside a PVC":    {template: lookedUpLogin + volumeClaim + "\n---\n", keepsPassword: true},
		"the chart omits a Secret it sees": {template: unlessLogin + "\n" + plainLogin + "{{ end }}\n"},
		"a field follows another object":   {template: ownAddress},
		"a renamed one omits it, too": {
			template: unlessLogin + "\n" + plainLogin + "{{ end }}\n", newName: "renamed",
		},
		"a tainted one adds an object, and its record is lost": {
			template:    lookedUpLogin + unlessLogin + "\n" + configMap("first") + "\n---\n{{ end }}\n",
			losesRecord: true, isTainted: true,
		},
		"a tainted one is renamed":                   {template: lookedUpLogin, isTainted: true, newName: "renamed"},
		"a tainted one is planned without a refresh": {template: lookedUpLogin, isTainted: true, withoutRefresh: true},
		"the chart adds an object once the Secret is gone": {
			template: unlessLogin + "\n" + plainLogin + configMap("first") + "\n---\n{{ end }}\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", test.template+settings)
			_, err := s.apply()
			s.must(err)
			password := s.loginData("password")
			if test.losesRecord {
				s.remove("Secret/component.c")
			}

			newName := cmp.Or(test.newName, "c")
			s.component.Name = newName
			first := s.planReplacement()
			if test.isTainted {
				isReplaced := func(string) bool { return !test.withoutRefresh }
				first, err = s.engine.Plan(t.Context(), s.component, nil, plan.Options{IsReplaced: isReplaced})
				s.must(err)
			}
			s.compare(false, first.Preview.Planned.KnowsNames())

			s.component.Name = "c"
			s.deleteForSuccessor(newName)
			s.component.Name = newName
			s.nextProcess()
			s.wantConsistent(first, s.mustPlan())
			_, err = s.apply()
			s.must(err)
			if test.keepsPassword {
				s.compare(password, s.loginData("password"))
			}
		})
	}
}

func TestACreateAppliesThePasswordThatItLooksUp(t *testing.T) {
	t.Parallel()
	for name, condition := range map[string]string{
		"the chart could generate one": "",
		"the chart needs it":           `{{ if not $login }}{{ fail "create the Secret" }}{{ end }}`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", lookedUpLogin+condition+"\n"+settings)
			s.create("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: set-by-hand}}")
			planned := s.mustPlan().Preview
			s.compare(true, planned.Planned.KnowsNames())
			s.compare(0, len(planned.Planned.UnknownContent))
			_, hasOverview := planned.Overview()
			s.compare(true, hasOverview)
			s.mustApply()
			s.compare("set-by-hand", s.loginData("password"))

			s.template(lookedUpLogin + configMap("added"))
			s.compare(0, len(s.mustPlan().Preview.Planned.UnknownContent))
		})
	}
}

const databaseLogin = `{apiVersion: v1, kind: Secret, metadata: {name: login},
  stringData: {user: shop, password: "{{ randAlphaNum 16 }}"}}
---
`

func TestAReplacementKeepsTheLastCopyOfAPassword(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		says          string
		lose, restore func(s *story, password string)
	}{
		"an apply restores the Secret": {
			says:    "it no longer exists",
			lose:    func(s *story, _ string) { s.remove("Secret/login") },
			restore: func(s *story, _ string) { s.mustApply() },
		},
		"an apply restores its key": {
			says:    "it lacks the key password",
			lose:    func(s *story, _ string) { s.edit("Secret/login", `{"data": {"password": null}}`) },
			restore: func(s *story, _ string) { s.mustApply() },
		},
		"the user restores it": {
			says: "it no longer exists",
			lose: func(s *story, _ string) { s.remove("Secret/login") },
			restore: func(s *story, password string) {
				s.create("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: '" + password + "'}}")
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", databaseLogin+settings+"---\n"+volumeClaim)
			s.mustApply()
			password := s.loginData("password")
			usual := text(s.planReplacement().Checked.Warnings)
			test.lose(s, password)
			s.compare(usual, text(s.warningsOfRefresh())+text(s.planReplacement().Checked.Warnings))

			before := s.versions("ConfigMap/settings", "Secret/component.c")
			_, err := s.runDeletion(t.Context(), engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: patience})
			s.wantError(err, "A replacement could lose a generated password: Secret/NAMESPACE/login", test.says, "nothing was deleted")
			s.wantOmits(full(err), password)
			s.compare(before, s.versions("ConfigMap/settings", "Secret/component.c"))

			test.restore(s, password)
			s.deleteUnplanned()
			s.mustApply()
			s.compare(password, s.loginData("password"))
		})
	}
}

func TestAMissingSecretStopsNoOtherDeletion(t *testing.T) {
	t.Parallel()
	replace := func(s *story) { s.deleteUnplanned() }
	const copiedLogin = `{{ $password := randAlphaNum 16 }}{{ range list "login" "copy" }}
{apiVersion: v1, kind: Secret, metadata: {name: {{ . }} }, stringData: {password: "{{ $password }}"}}
---
{{ end }}`
	for name, test := range map[string]struct {
		template string
		delete   func(*story)
	}{
		"a destroy":                       {databaseLogin + volumeClaim, (*story).mustDestroy},
		"a replacement without volumes":   {databaseLogin + settings, replace},
		"another Secret has the password": {copiedLogin + volumeClaim, replace},
		"the retry of a failed deletion": {databaseLogin + volumeClaim + withFailingPods(hookJob("dump", "pre-delete", "")), func(s *story) {
			s.wantError(s.destroy(), "pre-delete")
			_, err := s.runDeletion(s.Context(), engine.Deletion{
				Identity:        s.identity(),
				Prior:           *s.prior,
				Timeout:         patience,
				SkipDeleteHooks: true,
			})
			s.must(err)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", test.template)
			s.mustApply()
			s.remove("Secret/login")
			test.delete(s)
			s.compare(true, s.live("Secret/component.c") == nil)
		})
	}
}
