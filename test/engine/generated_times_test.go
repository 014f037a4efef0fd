package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// timedLogin is a Secret with a password and the time of its last change, as in Argo CD's chart.
const timedLogin = `
apiVersion: v1
kind: Secret
metadata: {name: login}
data:
  hash: {{ b64enc .Values.hash }}
  changedAt: {{ .Values.changedAt | default (dateInZone "2006-01-02T15:04:05Z" now "UTC") | b64enc }}
`

func (r *rig) timeOfLogin() string {
	return string(object.DataOf(r.mustLive("Secret/login"))["changedAt"])
}

func TestTheAdviceForATimeBesideANewPassword(t *testing.T) {
	t.Parallel()
	const later = "2099-01-01T00:00:00Z"
	advice := map[string]func(s helmRelease){
		"a value of the chart": func(s helmRelease) { s.setValues(map[string]any{"hash": "third-hash", "changedAt": later}) },
		"a patch": func(s helmRelease) {
			s.setValues(map[string]any{"hash": "third-hash"})
			s.component.PostBuild = &component.PostBuild{Patches: []component.Patch{
				{Patch: "{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {changedAt: MjA5OS0wMS0wMVQwMDowMDowMFo=}}"},
			}}
		},
	}
	for way, follow := range advice {
		for _, past := range []string{"an installation", "a takeover"} {
			t.Run(way+" after "+past, func(t *testing.T) {
				s := newHelmRelease(t, "helm3", timedLogin+notedMap("other", "{{ .Values.level }}"))
				s.setValues(map[string]any{"hash": "first-hash"})
				if past == "a takeover" {
					s.must(s.upgrade("--set", "hash=first-hash"))
					s.importIt()
				}
				s.wantOmits(s.planWarnings(), keepsOldTime)
				s.mustApply()
				first := s.timeOfLogin()

				// Neither a change of another object nor the repair of drift brings new data.
				s.setValues(map[string]any{"hash": "first-hash", "level": "debug"})
				s.edit("Secret/login", `{"data": {"hash": "YnktaGFuZA=="}}`)
				s.wantOmits(s.planWarnings(), keepsOldTime)
				s.mustApply()

				s.setValues(map[string]any{"hash": "second-hash"})
				said := s.planWarnings()
				s.wantSays(said, keepsOldTime, "Secret/NAMESPACE/login   keeps the time in changedAt", way)
				s.wantOmits(said, "second-hash", first)
				s.mustApply()
				s.compare(first, s.timeOfLogin())

				follow(s)
				s.wantOmits(s.planWarnings(), keepsOldTime)
				s.mustApply()
				s.compare(later, s.timeOfLogin())
			})
		}
	}
}

func TestANewPasswordKeepsTheTimesOfPodsAndJobs(t *testing.T) {
	t.Parallel()
	// Nanoseconds show a new time without a wait.
	const timestamp = `{{ now.UnixNano }}`
	deployment := strings.Replace(workload("Deployment", "shop", ""),
		"metadata: {labels:", `metadata: {annotations: {started: "`+timestamp+`"}, labels:`, 1)
	s := newRig(t).chartStory("c", timedLogin+deployment+regularJobNamed("seed-"+timestamp))
	s.setValues(map[string]any{"hash": "first-hash"})
	job := s.createdDuring(func() { s.mustApply() })

	s.setValues(map[string]any{"hash": "second-hash"})
	s.wantSays(s.planWarnings(), "1 changed object of component NAMESPACE/c keeps "+keepsOldTime)
	// The Job runs again under its first name.
	s.compare(job, s.createdDuring(func() { s.mustApply() }))
	s.compare(int64(1), s.mustLive("Deployment.apps/shop").GetGeneration())
}
