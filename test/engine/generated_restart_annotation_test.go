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

func TestAPlanWarnsIfPodsRelyOnARandomAnnotation(t *testing.T) {
	t.Parallel()
	for annotation, warns := range map[string]bool{
		"randAlphaNum 5": true, "randAlpha 12 | lower": true, "now": true, "now | unixEpoch": true,
		"sha256sum $password": false, `"2020-01-01"`: false,
	} {
		t.Run(annotation, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", restartingChart(annotation, "info"))
			s.mustApply()
			s.template(restartingChart(annotation, "info") + releasedMaps("unrelated"))
			s.wantOmits(s.planWarnings(), missesConfig)
			s.template(restartingChart(annotation, "debug"))
			s.compare(warns, strings.Contains(s.planWarnings(), missesConfig))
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
