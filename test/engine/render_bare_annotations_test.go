package engine_test

import "testing"

func TestAnAnnotationWithoutItsPrefixGetsAWarning(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", "{apiVersion: v1, kind: ConfigMap, metadata: {name: keep, annotations: {delete-policy: orphan}}}")
	const warning = "ConfigMap/NAMESPACE/keep: the annotation delete-policy has no effect without its prefix. " +
		"Write terraform-provider-component/delete-policy"
	s.wantSays(s.planWarnings(), warning)
	s.mustApply()
	s.wantNothingToDo()
	s.wantSays(s.planWarnings(), warning)

	s.write(configMap("keep, annotations: {" + s.advised(s.planWarnings(), `Write ([\w/-]+)`) + ": orphan}"))
	s.mustApply()
	s.mustDestroy()
	s.mustLive("ConfigMap/keep")
}
