package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

const loginOfRelease = `
---
{apiVersion: v1, kind: Secret, metadata: {name: "{{ .Release.Name }}"}, data: {password: "{{ randAlphaNum 16 | b64enc }}"}}`

func TestTheAdvisedTargetNameKeepsVolumeAndPassword(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.chartStory("c", loginOfRelease+setWithClaims(`"{{ .Release.Name }}"`))
	s.mustApply()
	volumes := s.volumesByClaim()
	password := s.field("Secret/c", "data.password")
	said := text(notice.ReplacedMounts(s.identity(), *s.prior, "c", nil))
	s.wantOmits(said, "existingClaim")

	s.deleteForSuccessor("renamed")
	s.component.Name = "renamed"
	s.component.TargetName = s.advised(said, `target_name = "(\w+)"`)
	s.mustApply()
	s.compare(volumes, s.volumesByClaim())
	s.compare(password, s.field("Secret/c", "data.password"))
}

func TestARevertedTakeoverKeepsAGeneratedPassword(t *testing.T) {
	t.Parallel()
	for name, attempt := range map[string]string{
		"the takeover drops the Secret": "",
		"the takeover renames it":       strings.Replace(loginOfRelease, "{{ .Release.Name }}", "login", 1),
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", loginOfRelease)
			s.must(s.upgrade())
			password := s.field("Secret/c", "data.password")
			s.importIt()
			s.template(attempt + "\n---\n" + withFailingPods(hookJob("migrate", "pre-upgrade", "")))
			_, err := s.apply()
			s.wantError(err, "pre-upgrade hook")

			s.template(loginOfRelease)
			s.wantOmits(s.planWarnings(), "replaced", password.(string))
			s.mustApply()
			s.compare(password, s.field("Secret/c", "data.password"))

			s.component.Regenerate = map[string]string{s.place("Secret/NAMESPACE/c"): "1"}
			s.wantSays(s.planWarnings(), "save the former password")
			s.mustApply()
			s.compare(false, password == s.field("Secret/c", "data.password"))
		})
	}
}
