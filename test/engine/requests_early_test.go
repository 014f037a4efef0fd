package engine_test

import (
	"runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

// slowSettings takes several times as long as a chart needs to count as slow.
const slowSettings = `{{ range until 8000 }}{{ $_ := dict "a" . "b" (list 1 2) | toYaml | fromYaml }}{{ end }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: '{{ .Values.colour }} {{ .Release.Revision }}'}}`

// evaluatesEarly is a story of [TestFingerprint], because it needs the idle cores of the shared processes.
func evaluatesEarly(s *story) {
	if runtime.GOMAXPROCS(0) < 2 {
		s.Skip("an early evaluation needs a second core")
	}
	paint := func(colour string) {
		s.component.Values = map[string]any{"colour": colour, "unknown": true}
		s.component.Inputs = map[string]any{"values": s.component.Values}
	}
	s.template(slowSettings)
	s.setFile("values.yaml", "colour: grey")
	before := sandbox.EarlyResults()

	paint("red")
	_, unused := s.engine.UnusedValues(s.Context(), s.mustPlan(), true, noneNamed)
	s.compare([]string{"unknown"}, unused)
	s.compare(before+1, sandbox.EarlyResults())
	s.mustApply()

	paint("blue")
	s.anotherRun()
	s.compare(int64(2), s.mustPlan().Preview.Release.Revision)
	s.compare(before+2, sandbox.EarlyResults())
}
