package engine_test

import (
	"strings"
	"testing"
)

// secretHook is a hook whose event depends on whether its Secret exists.
func secretHook(name, ifMissing, ifFound string) string {
	return `
---
{apiVersion: v1, kind: Secret, data: {password: "{{ randAlphaNum 16 | b64enc }}"}, metadata: {name: ` + name + `, annotations: {
  helm.sh/hook: {{ if lookup "v1" "Secret" .Release.Namespace "` + name + `" }}` + ifFound + `{{ else }}` + ifMissing + `{{ end }} }}}`
}

func TestAnUpgradeCreatesAHookThatLooksItselfUp(t *testing.T) {
	ofHelm := newHelmRelease(t, "helm3", settings)
	s := newRig(t).chartStory("c", settings)
	upgrade := func(template string) {
		ofHelm.template(template)
		ofHelm.must(ofHelm.upgrade())
		s.template(template)
		s.mustApply()
	}
	upgrade(settings)

	hooks := secretHook("login", "pre-upgrade", "pre-install") + secretHook("seed", "pre-install", "pre-install")
	upgrade(settings + hooks)
	before := []map[string]string{ofHelm.versions("Secret/login"), s.versions("Secret/login")}

	upgrade(configMap("next") + hooks)
	s.compare(before, []map[string]string{ofHelm.versions("Secret/login"), s.versions("Secret/login")})
	s.compare(true, ofHelm.live("Secret/seed") == nil)
	s.compare(true, s.live("Secret/seed") == nil)
}

func TestAPlanOnlyForgetsWhatIsAlreadyGone(t *testing.T) {
	t.Parallel()
	const key = "Job.batch/NAMESPACE/migrate"
	regular := strings.Replace(hookJob("migrate", "", ""), `helm.sh/hook: ""`, "", 1)
	for name, job := range map[string]string{
		"a hook":         hookJob("migrate", "pre-install,pre-upgrade", ", helm.sh/hook-delete-policy: hook-succeeded"),
		"a purged Job":   strings.Replace(regular, "annotations: {", "annotations: {terraform-provider-component/purge-order: '0'", 1),
		"an expired Job": strings.Replace(regular, "backoffLimit: 0", "ttlSecondsAfterFinished: 3600", 1),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", settings+job)
			s.mustApply()
			if s.live(key) != nil {
				s.loseObjects(key) // Kubernetes would do that in an hour.
			}

			s.template(configMap("next"))
			planned := s.mustPlan().Preview
			s.compare("1 to create, 1 to delete, 1 to forget", planned.Planned.Summary)
			opening, _ := planned.Overview()
			s.wantOmits(opening, "migrate")
			details, _ := planned.BriefDetails()
			s.compare(s.place(key+": leaves the component, and is already gone\n"), details)

			s.mustApply()
			s.compare("", s.prior.Objects[s.place(key)]+s.prior.Changes[s.place(key)])
		})
	}
}

func TestAnApplyThatOnlyForgetsHasASummary(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", settings+"---\n"+configMap("seed, annotations: {terraform-provider-component/purge-order: '0'}"))
	s.mustApply()

	s.write(settings)
	opening, _ := s.mustPlan().Preview.Overview()
	s.wantSays(opening, "Overview: 1 to forget")
	s.mustApply()
}

func TestATakeoverAnnouncesTheDeletionOfAHookThatExists(t *testing.T) {
	const key = "Job.batch/NAMESPACE/migrate"
	s := newHelmRelease(t, "helm3", settings+hookJob("migrate", "pre-install", ", terraform-provider-component/delete-policy: delete")+
		hookJob("seed", "pre-install", ""))
	s.must(s.upgrade())
	s.importIt()

	s.template(configMap("next"))
	change := s.mustPlan().Preview.Change()
	s.compare([]string(nil), change.Gone)
	s.compare([]string{s.place("ConfigMap/NAMESPACE/settings"), s.place(key)}, change.Deleted)
	s.mustApply()
	s.compare(true, s.live(key) == nil)
	s.mustLive("Job.batch/seed")
}

func TestAFormerHookLosesNoFieldsOfOtherTools(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", configMap(`settings, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}`))
	s.mustApply()

	s.template(configMap("settings, annotations: null"))
	s.wantOmits(s.planWarnings(), "other tools")

	s.edit("ConfigMap/settings", `{"data": {"debug": "on"}}`)
	said := s.planWarnings()
	s.wantSays(said, "debug")
	s.wantOmits(said, "helm.sh/hook", "owner-id")
	s.mustApply()
}
