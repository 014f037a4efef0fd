package render

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
)

const prefix = object.AnnotationPrefix + "/"

// ours returns the annotations with our prefix, without it.
func ours(m object.Manifest) map[string]string {
	found := map[string]string{}
	for name, value := range m.Object.GetAnnotations() {
		if short, ok := strings.CutPrefix(name, prefix); ok {
			found[short] = value
		}
	}
	return found
}

// TestHooksOfOneName: Helm runs the hooks of one event, so that a chart may
// have one Job for the installation and another of the same name for upgrades.
func TestHooksOfOneName(t *testing.T) {
	in := helmChart(t, map[string]string{"templates/a.yaml": `
apiVersion: batch/v1
kind: Job
metadata: {name: j, annotations: {helm.sh/hook: pre-install}, labels: {for: install}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: j, annotations: {helm.sh/hook: pre-upgrade}, labels: {for: upgrade}}
`})
	if got := manifest(t, mustRender(t, in), "Job.batch/j").Object.GetLabels()["for"]; got != "install" {
		t.Errorf("the first revision has the Job for %s", got)
	}
	in.Release.IsInstall, in.Release.Revision = false, 2
	if got := manifest(t, mustRender(t, in), "Job.batch/j").Object.GetLabels()["for"]; got != "upgrade" {
		t.Errorf("the second revision has the Job for %s", got)
	}
}

// TestTestHooksNeedNoName: an object that is not applied may be one that could
// not be.
func TestTestHooksNeedNoName(t *testing.T) {
	in := helmChart(t,
		map[string]string{"templates/a.yaml": "apiVersion: v1\nkind: Pod\nmetadata: {generateName: check-, annotations: {helm.sh/hook: test}}\n"})
	if out := mustRender(t, in); len(out.Manifests)+len(out.Notes) > 0 {
		t.Errorf("manifests %v, notes %q", ids(out.Manifests), out.Notes)
	}
}

// TestHooksChart renders a chart with a crds/ folder and hooks of all kinds.
func TestHooksChart(t *testing.T) {
	in := folder(t, "testdata/helm/hooks/chart")
	out := mustRender(t, in)
	want := []string{
		"CustomResourceDefinition.apiextensions.k8s.io/widgets.ex.io from crds/widgets.yaml, document 1, line 1",
		"PersistentVolumeClaim/data from templates/data.yaml, document 1",
		"Widget.ex.io/needs-its-own-crd from templates/data.yaml, document 2",
		"ServiceAccount/setup from templates/hooks.yaml, document 1",
		"Job.batch/migrate from templates/hooks.yaml, document 2",
		"Job.batch/seed from templates/hooks.yaml, document 3",
	}
	if diff := cmp.Diff(want, ids(out.Manifests)); diff != "" {
		t.Errorf("manifests (-want +got):\n%s", diff)
	}
	wantCRD := map[string]string{"apply-order": "-202", "delete-policy": "orphan"}
	if diff := cmp.Diff(wantCRD, ours(out.Manifests[0])); diff != "" {
		t.Errorf("annotations of the definition (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"pre-delete 0 Job.batch/cleanup from templates/hooks.yaml, document 5"}, hookIDs(out.Hooks)); diff != "" {
		t.Errorf("delete hooks (-want +got):\n%s", diff)
	}
	in.Release.IsInstall = false
	manifest(t, mustRender(t, in), "Job.batch/reindex")
}

// hookIDs are the ids of delete hooks, with event and order.
func hookIDs(hooks []hook.ForEvent) []string {
	var all []string
	for _, hook := range hooks {
		all = append(all, hook.Event+" "+ours(hook.Manifest)["apply-order"]+" "+hook.ID().String()+" from "+hook.Origin.String())
	}
	return all
}
