package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const missesConfig = "will miss a new configuration"

// restartingChart has a Deployment that reads a setting, and whose pods have an annotation.
func restartingChart(annotation, level string) string {
	return `{{ $password := randAlphaNum 20 }}
apiVersion: v1
kind: Secret
metadata: {name: login, annotations: {issued: "{{ now | date "2006-01-02" }}"}}
data: {password: "{{ b64enc $password }}"}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: options}, data: {LEVEL: ` + level + `}}` + strings.NewReplacer(
		"name: x,", "name: x, envFrom: [{configMapRef: {name: options}}],",
		"metadata: {labels:", `metadata: {annotations: {restart: "{{ `+annotation+` }}"}, labels:`,
	).Replace(workload("Deployment", "shop", ""))
}

func TestARandomAnnotationRestartsPodsForANewConfiguration(t *testing.T) {
	t.Parallel()
	for annotation, want := range map[string]struct{ restarts, warns bool }{
		"randAlphaNum 5": {restarts: true}, "randAlpha 12 | lower": {restarts: true}, "now": {restarts: true},
		"print `r` (randAlphaNum 5)": {restarts: true}, "now | date `20060102150405.000`": {restarts: true},
		"$password": {warns: true}, "sha256sum $password": {}, `"2020-01-01"`: {},
	} {
		t.Run(annotation, func(t *testing.T) {
			t.Parallel()
			// The other workload has the same kind of annotation, but reads no configuration.
			chart := func(level string) string {
				return restartingChart(annotation, level) + strings.Replace(workload("Deployment", "other", ""),
					"metadata: {labels:", `metadata: {annotations: {restart: "{{ now }}"}, labels:`, 1)
			}
			s := newRig(t).chartStory("c", chart("info"))
			s.mustApply()
			login := s.versions("Secret/login")

			s.template(chart("info") + releasedMaps("unrelated"))
			s.wantOmits(s.planWarnings(), missesConfig)
			s.mustApply()
			s.compare(int64(1), s.mustLive("Deployment.apps/shop").GetGeneration())

			s.template(chart("debug"))
			s.compare(want.warns, strings.Contains(s.planWarnings(), missesConfig))
			first := s.mustPlan()
			overview, _ := first.Preview.Overview()
			s.compare(want.restarts, strings.Contains(overview, "Deployment shop"))
			s.nextProcess()
			s.compare(plannedTexts(first), plannedTexts(s.planWithoutRefresh()))
			_, err := s.execute(s.Context(), nil) // The new time is known only at apply.
			s.must(err)
			s.wantNothingToDo()
			s.compare(want.restarts, s.mustLive("Deployment.apps/shop").GetGeneration() == 2)
			s.compare(int64(1), s.mustLive("Deployment.apps/other").GetGeneration())
			s.compare(login, s.versions("Secret/login"))
		})
	}
}

// No search finds the value in the Secret. The date is the same in all renderings of one day.
func TestARestartReplacesNoValueFromWhichAnotherFieldDerives(t *testing.T) {
	t.Parallel()
	for value, derived := range map[string]string{"randAlphaNum 20": "sha256sum $value", "now": "date `2006` $value"} {
		t.Run(value, func(t *testing.T) {
			t.Parallel()
			chart := func(level string) string {
				return "{{ $value := " + value + " }}\n{apiVersion: v1, kind: Secret, metadata: {name: derived}, " +
					`stringData: {key: "{{ ` + derived + ` }}"}}` + "\n---\n" + restartingChart("$value", level)
			}
			s := newRig(t).chartStory("c", chart("info"))
			s.mustApply()
			before := s.versions("Secret/derived")

			s.template(chart("debug"))
			s.wantSays(s.planWarnings(), missesConfig)
			s.mustApply()
			s.compare(before, s.versions("Secret/derived"))
		})
	}
}

func TestConfigHashRestartsPodsWhoseTimestampATakeoverHasKept(t *testing.T) {
	const timestamp = `now | date "Jan 2 15.04.05.000"`
	s := newHelmRelease(t, "helm3", restartingChart(timestamp, "info"))
	s.must(s.upgrade())
	s.importIt()
	s.wantOmits(s.planWarnings(), missesConfig)
	s.mustApply()
	pods := s.pods("shop")

	s.template(restartingChart(timestamp, "debug"))
	s.wantSays(s.planWarnings(), missesConfig, "Deployment.apps/NAMESPACE/shop   reads changed data of ConfigMap/NAMESPACE/options", "config_hash = true")
	s.mustApply()
	s.compare(pods, s.pods("shop"))

	s.template(restartingChart(timestamp, "trace"))
	s.component.PostBuild = &component.PostBuild{ConfigHash: true}
	s.wantOmits(s.planWarnings(), missesConfig)
	s.mustApply()
	s.eventually("the pod is replaced", func() bool { return !slices.Contains(s.pods("shop"), pods[0]) })
}
