package desired

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestWhichHooksAmongPlainManifestsAreRefused(t *testing.T) {
	const job, helm, argo = "batch/v1, kind: Job", "helm.sh/hook: ", "argocd.argoproj.io/hook: "
	manifest := func(kind, annotations string) string {
		return "{apiVersion: " + kind + ", metadata: {name: drop, annotations: {" + annotations + "}}}"
	}
	for name, c := range map[string]struct {
		manifest string
		refused  bool
	}{
		"a delete hook of Argo CD":    {manifest(job, argo+"PostDelete"), true},
		"one for a failed sync":       {manifest("v1, kind: Pod", argo+"syncfail"), true},
		"the output of helm template": {manifest(job, helm+"'pre-delete, post-rollback'"), true},
		"it also runs in a sync":      {manifest(job, helm+"pre-delete, "+argo+"PreSync"), false},
		"it also runs in an upgrade":  {manifest(job, helm+"'pre-delete,pre-upgrade'"), false},
		"a test only gets a warning":  {manifest(job, helm+"test"), false},
		"a ConfigMap runs nothing":    {manifest("v1, kind: ConfigMap", argo+"PostDelete"), false},
		"a regular Job":               {manifest(job, ""), false},
		"the apply only waits for it": {manifest(job, argo+"PostDelete, terraform-provider-component/reconcile-policy: never"), false},
		"the apply only patches it":   {manifest(job, argo+"PostDelete, terraform-provider-component/update-policy: patch"), false},
	} {
		_, problems := renderedWants(t, c.manifest)
		if (len(problems) > 0) != c.refused || strings.Contains(fmt.Sprint(problems), "would run it now") != c.refused {
			t.Errorf("%s: got %v", name, problems)
		}
	}

	// Both pieces of advice work.
	hook := manifest(job, helm+"pre-delete")
	patched := chartWith("")
	patched.Source = source.Files{"a.yaml": hook, "b.yaml": manifest("v1, kind: ConfigMap", "")}
	patched.PostBuild = &component.PostBuild{Patches: []component.Patch{
		{Patch: "{$patch: delete, apiVersion: batch/v1, kind: Job, metadata: {name: drop}}"},
	}}
	if wants := mustBuild(t, patched).Rendered.Wants; len(wants) != 1 {
		t.Errorf("the patch leaves %d objects", len(wants))
	}
	if hooks := mustBuild(t, chartWith(hook)).Rendered.Hooks; len(hooks) != 1 {
		t.Errorf("the chart has %d delete hooks", len(hooks))
	}
}
