package acceptance

import (
	"strings"
	"testing"
)

func TestAccSwitchingRenderAtApplyChangesNothing(t *testing.T) {
	s := newStory(t, "atapply")
	s.monitoredChart(drawnSettings("revision", "{{ .Release.Revision }}") + "---" + drawnJob("hook", "helm.sh/hook: pre-upgrade"))
	for _, setting := range []string{"", "render_at_apply = true", "render_at_apply = false"} {
		s.chart(setting)
		s.terraform(0, approved...)
		s.expectPrinted("1", "ConfigMap/NAMESPACE/revision", "data", "v")
		s.expectGone("Job.batch/NAMESPACE/hook")
		s.expectEmptyPlan()
	}
}

// Terraform's second plan finds another object than the approved one did, and would name the claim unseen.
func TestAccRenderAtApplyKeepsDataThatALookupDrops(t *testing.T) {
	s := newStory(t, "atapplydata")
	const claim = "PersistentVolumeClaim/NAMESPACE/data"
	s.monitoredChart(`{{ if not (lookup "v1" "ConfigMap" .Release.Namespace "external") }}
` + disposableClaimManifest("data") + `
{{ end }}
---` + drawnSettings("version", "{{ .Values.v }}"))
	s.chart("render_at_apply = true", "values = { v = 1 }")
	s.terraform(0, approved...)
	s.chart("render_at_apply = true", "values = { v = 2 }")
	said := warnings(s.plan("-out=saved"))
	s.expectSays(said, "This is an estimate")
	s.expectOmits(said, "PersistentVolumeClaim")
	s.create(s.manifests("{apiVersion: v1, kind: ConfigMap, metadata: {name: external, namespace: NAMESPACE}}")[0])
	s.expectSays(s.terraform(failure, "apply", "-no-color", "saved"), "inconsistent final plan", claim)
	s.expectExists(claim)

	s.expectSays(s.terraform(0, approved...), "will be deleted with its data")
	s.expectGone(claim)
	s.expectEmptyPlan()
}

// The warning costs a rendering, and is of no use after the approval.
func TestAccUnservedAPIIsNamedOnceInEachRun(t *testing.T) {
	const title = "asks for an API that the cluster does not serve"
	s := newStory(t, "unserved")
	s.onOneMachine()
	s.monitoredChart(drawnSettings("always", "1") + `{{ if .Capabilities.APIVersions.Has "GROUP/v1" }}---` + drawnSettings("extra", "1") + "{{ end }}")
	s.chart()
	s.expectSays(s.plan(), title)
	if said := s.applyUnsaved("apply", "-json"); strings.Count(said, `"summary":"Component `+s.namespace+"/web "+title) != 1 {
		t.Errorf("the apply does not have the warning exactly once:\n%s", said)
	}
	s.expectEmptyPlan()
}
