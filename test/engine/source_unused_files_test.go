package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestEmptyPlanNamesUnusedFiles(t *testing.T) {
	t.Parallel()
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
	s := newRig(t).story("app", manifest)
	s.component.Source = source.Files{"a.yaml": manifest, "other": manifest}
	s.mustApply()
	if said := fmt.Sprint(s.mustPlan().Checked.Warnings); !strings.Contains(said, `files["other"] is not deployed`) {
		t.Errorf("the plan says %s", said)
	}
}
