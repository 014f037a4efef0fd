package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// restartingChart has a Deployment that mounts a setting, and whose pods have an annotation. Without that, a mounted
// folder would restart nothing.
func restartingChart(annotation, level string) string {
	return `{{ $password := randAlphaNum 20 }}
apiVersion: v1
kind: Secret
metadata: {name: login, annotations: {issued: "{{ now | date "2006-01-02" }}"}}
data: {password: "{{ b64enc $password }}"}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: options}, data: {LEVEL: ` + level + `}}` + strings.NewReplacer(
		"containers:", "volumes: [{name: v, configMap: {name: options}}], containers:",
		"metadata: {labels:", `metadata: {annotations: {restart: "{{ `+annotation+` }}"}, labels:`,
	).Replace(workload("Deployment", "shop", ""))
}

func TestARandomAnnotationRestartsPodsForANewConfiguration(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	for annotation, restarts := range map[string]bool{
		"randAlphaNum 5": true, "randAlpha 12 | lower": true, "now": true,
		"print `r` (randAlphaNum 5)": true, "now | date `20060102150405.000`": true,
		"$password": true, "sha256sum $password": false, `"2020-01-01"`: false,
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
			s.mustApply()
			s.compare(int64(1), s.mustLive("Deployment.apps/shop").GetGeneration())

			s.template(chart("debug"))
			first := s.mustPlan()
			overview, _ := first.Preview.Overview()
			s.compare(restarts, strings.Contains(overview, "Deployment shop"))
			s.nextProcess()
			s.compare(plannedTexts(first), plannedTexts(s.planWithoutRefresh()))
			s.mustApply()
			s.compare(restarts, s.mustLive("Deployment.apps/shop").GetGeneration() == 2)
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
			s.mustApply()
			s.compare(int64(2), s.mustLive("Deployment.apps/shop").GetGeneration())
			s.compare(before, s.versions("Secret/derived"))
		})
	}
}

func TestATimestampThatATakeoverHasKeptRestartsPodsAfterIt(t *testing.T) {
	const timestamp = `now | date "Jan 2 15.04.05.000"`
	s := newHelmRelease(t, "helm3", restartingChart(timestamp, "info"))
	s.must(s.upgrade())
	s.importIt()
	pods := s.pods("shop")
	s.mustApply()
	s.compare(pods, s.pods("shop"))

	s.template(restartingChart(timestamp, "debug"))
	s.mustApply()
	s.eventually("the pod is replaced", func() bool { return !slices.Contains(s.pods("shop"), pods[0]) })
}
