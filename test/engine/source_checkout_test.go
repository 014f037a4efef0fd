package engine_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// checkout writes a chart with an upgrade hook into a new folder.
func checkout(t *testing.T, lineEnd string, stray ...string) source.HelmChart {
	t.Helper()
	files := map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: shop\nversion: 1.0.0\n",
		"templates/all.yaml": `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {files: "{{ len .Files }}"}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/migrate:1"}]}}}
`,
	}
	for _, name := range stray {
		files[name] = "x"
	}
	folder := t.TempDir()
	if err := os.Mkdir(filepath.Join(folder, "templates"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(strings.ReplaceAll(text, "\n", lineEnd)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return source.HelmChart{Path: folder}
}

func TestAnotherCheckoutRunsNoHook(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("checkout", "")
	s.component.Source = checkout(t, "\n")
	s.mustApply()
	before := r.versions("Job.batch/migrate", "ConfigMap/settings")

	s.component.Source = checkout(t, "\r\n", ".DS_Store", ".terragrunt-source-manifest", "templates/.terragrunt-module-manifest")
	s.mustApply()
	r.compare(before, r.versions("Job.batch/migrate", "ConfigMap/settings"))
	r.compare(int64(1), s.prior.Revision)
}

// Earlier versions have rendered and counted the files of a checkout exactly as they were.
func TestDigestOfAnExactCheckoutRunsNoHook(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("exact", "")
	chart := checkout(t, "\r\n", ".DS_Store", ".terragrunt-source-manifest")
	whole, err := chart.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	exact, err := source.Select(t.Context(), whole, component.SourceNeeds{Charts: []string{"."}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	// The files of a blueprint still count exactly, so one stands in for the earlier version.
	stored := source.Blueprint{Name: "shop", Digest: exact.Digest, Files: map[string]string{}}
	stored.Files, err = source.Directory(chart).Texts(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	s.component.Source = stored
	s.mustApply()
	r.compare("2", r.field("ConfigMap/settings", "data.files"))
	before := r.versions("Job.batch/migrate", "ConfigMap/settings")

	s.component.Source, s.component.SourceDigest = chart, exact.Digest
	s.mustApply()
	r.compare(before, r.versions("Job.batch/migrate", "ConfigMap/settings"))
	r.compare(exact.Digest, s.prior.Artifact.Digest)
}
