package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// refusesForeignClaim fails if the PVC exists, and does not name the chart's release.
const refusesForeignClaim = `{{ with lookup "v1" "PersistentVolumeClaim" .Release.Namespace "data" }}
{{ if ne $.Release.Name (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) }}{{ fail "a foreign PVC" }}{{ end }}
{{ end }}`

func TestAChartRecognisesTheClaimThatItsReplacementHasOrphaned(t *testing.T) {
	t.Parallel()
	claim := claimWith("labels: {backup: '{{ .Values.backup }}'}, annotations: { {{ .Values.protection }} }")
	for check, chart := range map[string]string{
		"refuses": settings + "---\n" + claim + refusesForeignClaim,
		"omits":   settings + "---\n" + ifAbsentOrOurs("PersistentVolumeClaim", "data", claim),
	} {
		for name, c := range map[string]struct {
			protection string
			policy     component.DeletePolicy
		}{
			"with an annotation":       {keptByPolicy, component.DeleteDelete},
			"with Helm's annotation":   {keptByHelm, component.DeleteDelete},
			"with the argument Orphan": {"", component.DeleteOrphan},
		} {
			t.Run("a chart "+check+" a foreign one, "+name, func(t *testing.T) {
				t.Parallel()
				s := newRig(t).chartStory("c", chart)
				s.component.Defaults.Delete = c.policy
				s.setValues(map[string]any{"backup": "weekly", "protection": c.protection})
				s.mustApply()
				uid := s.mustLive(dataClaim).GetUID()

				// The second replacement finds a PVC that the first one has adopted.
				for range 2 {
					s.replaceWithItsPolicy()
				}

				s.component.Defaults.Delete = component.DeleteDelete
				s.setValues(map[string]any{"backup": "daily", "protection": ""})
				s.mustApply()
				s.wantFields(map[string]any{dataClaim + " metadata.labels.backup": "daily"})

				// Only its adoption protects the PVC now.
				s.replaceWithItsPolicy()
				s.mustDestroy()
				s.compare(uid, s.mustLive(dataClaim).GetUID())
				s.compare(true, s.mustLive(dataClaim).GetDeletionTimestamp() == nil)
			})
		}
	}
}

func TestADestroyHandsNoOrphanToAChart(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", claimWith("annotations: {"+keptByPolicy+"}")+refusesForeignClaim)
	s.mustApply()
	s.mustDestroy()

	s.compare(0, len(s.ourMarks(s.mustLive(dataClaim))))
	s.wantRefused("a foreign PVC")
}
