package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestTakeoverThatWasUndoneBeginsAgain(t *testing.T) {
	t.Parallel()
	for name, forgotten := range map[string]bool{"with a new import": true, "with the former state": false} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", generatedLogin)
			s.must(s.upgrade())
			s.importIt()
			s.template(generatedLogin + releasedMaps("unreached") + withFailingPods(hookJob("migrate", "pre-upgrade", "")))
			_, err := s.apply()
			s.wantError(err, "pre-upgrade hook")

			s.must(s.helm("rollback", "c", "1"))
			s.template(generatedLogin + releasedMaps("added"))
			s.must(s.upgrade())
			password := s.field("Secret/login", "data.password")
			if forgotten {
				s.importIt()
			}
			s.compare("", s.takeOver())
			s.compare(password, s.field("Secret/login", "data.password"))
			s.compare(int64(3), s.prior.Revision)
			s.wantNothingToDo()
		})
	}
}

// A suspended apply saves the record, and leaves the release deployed.
func TestSuspendedTakeoverContinues(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.must(s.upgrade())
	s.importIt()
	s.component.Suspend = true
	_, err := s.apply()
	s.must(err)
	s.refresh()
	s.compare(record.StatusSuspended, s.prior.Status)
	s.component.Suspend = false
	s.compare("", s.takeOver())
	s.wantNothingToDo()
}

func TestTakeoverOfAFailedUpgradeKeepsAPasswordEverywhere(t *testing.T) {
	const template = `{{ $password := randAlphaNum 20 | lower }}
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: "{{ $password }}"}}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: web}
template: {spec: {containers: [{name: web, image: "web:1", args: ["{{ $password }}", "db://shop:{{ $password }}@db"]}]}}
`
	migrate := hookJob("migrate", "pre-upgrade", "")
	s := newHelmRelease(t, "helm3", template)
	s.must(s.upgrade())
	next := strings.Replace(template, "web:1", "web:2", 1)
	s.template(next + withFailingPods(migrate))
	s.wantError(s.upgrade(), "pre-upgrade")
	container := func(field string) any {
		containers, _ := s.field("PodTemplate/web", "template.spec.containers").([]any)
		first, _ := containers[0].(map[string]any)
		return first[field]
	}
	password, args := s.field("Secret/login", "data.password"), container("args")

	s.template(next + migrate)
	s.importIt()
	s.wantOmits(s.planText(), "will be replaced")
	s.compare("migrate", s.takeOver())
	s.compare(password, s.field("Secret/login", "data.password"))
	s.compare(args, container("args"))
	s.compare("web:2", container("image"))
	s.wantNothingToDo()
}
