package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestAChartThatRepeatsTheBindingOfItsClaimHasNoChange(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", "")
	s.component.Source = source.Files{"Chart.yaml": "{apiVersion: v2, name: db, version: 1.0.0}", "templates/claim.yaml": `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  {{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace "data" }}
  volumeName: {{ .spec.volumeName }}
  storageClassName: {{ .spec.storageClassName }}
  {{- end }}
`}
	s.mustApply()
	r.eventually("the claim is bound", func() bool { return r.field("PersistentVolumeClaim/data", "spec.volumeName") != nil })
	s.wantNothingToDo()
}
