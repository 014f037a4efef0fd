package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

const (
	settingsReader = "Deployment.apps/web"
	restartsReader = "Restarts: Deployment web, 1 pod: changed settings"
)

// readerChart has a Deployment that reads a ConfigMap and a Secret.
const readerChart = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {HOST: '{{ .Values.host | default "a" }}'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {PASSWORD: '{{ .Values.password | default "first-word" }}'}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, annotations: {terraform-provider-component/apply-order: "1"}}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: x, image: x, envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: login}}]}]}
`

func (r *rig) readerStory() *story { return r.chartStory("c", readerChart) }

func (r *rig) readerTemplate() string { return fmt.Sprint(r.field(settingsReader, "spec.template")) }

// wantRestart applies a plan that names a restart of the reader, and checks that the pods get another template.
func (s *story) wantRestart(says string) {
	s.Helper()
	before := s.readerTemplate()
	s.wantSays(plannedTexts(s.mustPlan()), says)
	s.mustApply()
	if s.readerTemplate() == before {
		s.Error("the pods keep their former settings")
	}
}

// wantSamePods applies a plan that names no restart, and checks that the pods keep their template.
func (s *story) wantSamePods(says ...string) {
	s.Helper()
	before := s.readerTemplate()
	texts := plannedTexts(s.mustPlan())
	s.wantSays(texts, says...)
	s.wantOmits(texts, "Restarts")
	s.mustApply()
	s.compare(before, s.readerTemplate())
}

// importWithoutRecord loses both the record and the state, and imports the objects.
func (s *story) importWithoutRecord() {
	s.Helper()
	s.remove("Secret/component.c")
	private, err := s.engine.Import(s.Context(), s.identity())
	s.must(err)
	s.prior = &record.Prior{Private: private}
}

func TestEachChangeOfASettingRestartsItsReaderOnce(t *testing.T) {
	t.Parallel()
	s := newRig(t).readerStory()
	s.mustApply()
	for _, values := range []map[string]any{{"host": "b"}, nil, {"password": "second-word"}} {
		s.setValues(values)
		s.wantRestart(restartsReader)
	}

	s.edit("ConfigMap/settings", `{"data": {"HOST": "edited"}}`)
	s.remove("Secret/login")
	s.wantSamePods()

	s.component.PostBuild = &component.PostBuild{KeepsPods: true}
	s.setValues(nil)
	s.wantSamePods("Not restarted for changed settings: Deployment web: config_hash is false")
}

func TestARestartIsNotRepeatedWithoutRecordOrState(t *testing.T) {
	t.Parallel()
	s := newRig(t).readerStory()
	s.mustApply()
	s.setValues(map[string]any{"host": "b"})
	s.mustApply()

	// The plan cannot see the new password, so it names the reader.
	s.remove("Secret/component.c")
	s.setValues(map[string]any{"host": "b", "password": "second-word"})
	s.unannounced = []string{s.place("Secret/NAMESPACE/login")}
	s.wantSamePods("Not restarted for changed settings: Deployment web: without the record")

	s.importWithoutRecord()
	s.wantSamePods()

	// After an adoption, only the live workload has the annotation.
	s.remove("Secret/component.c")
	s.prior = nil
	s.wantSamePods()
	s.setValues(map[string]any{"host": "c", "password": "second-word"})
	s.wantRestart(restartsReader)
}

func TestAKilledApplyOwesExactlyOneRestart(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		killedAfter string
		next        map[string]any
		restarts    bool
	}{
		"the workload was not reached":   {"login", map[string]any{"password": "second-word"}, true},
		"the pods have restarted":        {"web", map[string]any{"password": "second-word"}, false},
		"the user reverts after restart": {"web", nil, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// In a single wave, no save tells the record that the Secret is written.
			s := newRig(t).chartStory("c", strings.Replace(readerChart, `apply-order: "1"`, `apply-order: "0"`, 1))
			s.mustApply()
			s.setValues(map[string]any{"password": "second-word"})
			s.killApplyAfter(writesTo(test.killedAfter))

			before := s.readerTemplate()
			s.setValues(test.next)
			// The plan also lists what the killed apply has written already.
			s.unannounced = []string{s.place("Secret/NAMESPACE/login"), s.place("Deployment.apps/NAMESPACE/web")}
			s.mustApply()
			s.compare(test.restarts, s.readerTemplate() != before)
		})
	}
}

func TestARollbackRestoresThePodsOfTheFormerSetting(t *testing.T) {
	t.Parallel()
	s := newRig(t).readerStory()
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	first := s.readerTemplate()

	s.setValues(map[string]any{"host": "b"})
	s.template(readerChart + withFailingPods(strings.Replace(regularJobNamed("last"),
		"'last'}, spec: {", `last, annotations: {terraform-provider-component/apply-order: "2"}}, spec: {backoffLimit: 0, `, 1)))
	result, _ := s.applySoon()
	s.compare(true, result.RolledBack)
	s.compare(first, s.readerTemplate())

	s.template(readerChart)
	s.wantRestart(restartsReader)
}

func TestAWriteOnlyPasswordRestartsPodsOnlyWithItsRevision(t *testing.T) {
	t.Parallel()
	for name, build := range map[string]*component.PostBuild{"by default": nil, "with config_hash": {ConfigHash: true}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).readerStory()
			s.component.PostBuild = build
			s.component.WriteOnly = map[string]any{"password": "first-secret"}
			s.component.WriteOnlyRevision = 1
			s.mustApply()

			s.component.WriteOnly = map[string]any{"password": "second-secret"}
			s.wantNothingToDo()

			// Another update writes the password, which the pods must still get with the next revision.
			s.template(readerChart + "\n---\n" + configMap("unrelated"))
			s.unannounced = []string{s.place("Secret/NAMESPACE/login"), s.place("Deployment.apps/NAMESPACE/web")}
			s.wantSamePods()

			s.component.WriteOnlyRevision = 2
			s.wantRestart("Restarts: Deployment web")
		})
	}
}

func TestAnImportWithoutARecordAnnouncesNoRestartForConfigHash(t *testing.T) {
	t.Parallel()
	s := newRig(t).readerStory()
	s.component.PostBuild = &component.PostBuild{ConfigHash: true}
	s.mustApply()
	s.importWithoutRecord()
	s.wantOmits(s.planWarnings(), "restart")
	s.wantSamePods("May restart for changed settings: Deployment web")
}

func TestARegeneratedPasswordAndANewExportRestartTheirReader(t *testing.T) {
	t.Parallel()
	chart := func(service string) string {
		return strings.NewReplacer(
			`.Values.password | default "first-word"`, "randAlphaNum 20",
			`{name: settings}, data: {`, `{name: settings, annotations: {terraform-provider-component/apply-order: "1"}}, data: {URL: "${address}", `,
		).Replace(readerChart) + "---\n{apiVersion: v1, kind: Service, metadata: {name: " + service + "}, spec: {ports: [{port: 80}]}}"
	}
	s := newRig(t).readerStory()
	apply := func(service string) (template string) {
		s.template(chart(service))
		s.component.Export = map[string]component.Export{"address": {Object: s.place("Service/NAMESPACE/" + service), Field: "/spec/clusterIP"}}
		if s.prior != nil {
			s.wantSays(plannedTexts(s.mustPlan()), restartsReader)
		}
		_, err := s.execute(s.Context(), nil) // The new values are known only at apply.
		s.must(err)
		s.wantNothingToDo()
		return s.readerTemplate()
	}

	first := apply("one")
	second := apply("two")
	s.component.Regenerate = map[string]string{"Secret/*/login": "1"}
	if third := apply("two"); first == second || second == third {
		t.Errorf("the pods have had these templates:\n%s\n%s\n%s", first, second, third)
	}
}

func TestATakeoverOnlyNamesTheReaderOfAChangedSetting(t *testing.T) {
	s := newHelmRelease(t, "helm3", readerChart)
	s.must(s.upgrade())
	s.importIt()
	s.template(strings.Replace(readerChart, `default "a"`, `default "b"`, 1))
	s.wantSamePods("Not restarted for changed settings: Deployment web: a takeover restarts nothing")
}
