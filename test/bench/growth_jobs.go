package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing/fstest"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/migrate"
	"github.com/kubewave/terraform-provider-component/internal/report"
)

// migration converts a module with many releases, and makes its diff.
func (b *bench) migration(_ context.Context, releases int) (time.Duration, error) {
	var text strings.Builder
	text.WriteString(helmRelease.header("kubeconfig", "bench"))
	for i := range releases {
		name := fmt.Sprint("app", i)
		text.WriteString(helmRelease.resources([]release{{name: name, path: "./chart", values: "local.mark"}}, nil, true))
		fmt.Fprintf(&text, "\noutput %[1]q {\n  value = helm_release.%[1]s.name\n}\n", name)
	}
	w, err := b.newWorkspace(text.String())
	if err != nil {
		return 0, err
	}

	start := time.Now()
	result, err := migrate.Directory(w.path, migrate.Options{})
	if err != nil {
		return 0, err
	}
	if result.Converted != releases {
		return 0, fmt.Errorf("only %d releases are converted: %v", result.Converted, result.Notes)
	}
	result.Changes[0].Diff()
	return time.Since(start), nil
}

// blueprintPlan is a plan without changes, for a blueprint with files of 7 kB.
func (b *bench) blueprintPlan(ctx context.Context, files int) (time.Duration, error) {
	w, err := b.newWorkspace(component.header(b.kubeconfig, b.cluster.newNamespace()) + `
resource "component_blueprint" "bench" {
  name      = "bench"
  namespace = local.namespace
  directory = "./manifests"
}
`)
	if err != nil {
		return 0, err
	}

	manifests := fstest.MapFS{}
	for i := range files {
		text := fmt.Appendf(nil, "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings-%d\ndata:\n", i)
		for line := range 250 {
			text = fmt.Appendf(text, "  key-%03d: an ordinary value\n", line)
		}
		manifests[fmt.Sprintf("manifests/%d.yaml", i)] = &fstest.MapFile{Data: text}
	}
	if err := os.CopyFS(w.path, manifests); err != nil {
		return 0, err
	}

	if _, err := w.run(ctx, "apply", "-auto-approve"); err != nil {
		return 0, err
	}
	return w.runLast(ctx, "plan", "-detailed-exitcode")
}

// prune is the plan and the apply that remove all objects of a chart but one.
func (b *bench) prune(ctx context.Context, objects int) (time.Duration, error) {
	w, err := b.chartWorkspace(b.kubeconfig, b.cluster.newNamespace(), 1, objects+1)
	if err != nil {
		return 0, err
	}
	if _, err := w.run(ctx, "apply", "-auto-approve"); err != nil {
		return 0, err
	}

	if err := os.WriteFile(filepath.Join(w.path, "chart", settingsFile), settingsTemplate(1), 0o600); err != nil {
		return 0, err
	}
	return w.runLast(ctx, "apply", "-auto-approve")
}

// reporting makes the report about one change of 20 objects in each environment.
func (b *bench) reporting(ctx context.Context, environments int) (time.Duration, error) {
	w, err := b.chartWorkspace(b.kubeconfig, b.cluster.newNamespace(), environments, 20)
	if err != nil {
		return 0, err
	}
	_, applyErr := w.run(ctx, "apply", "-auto-approve")
	_, planErr := w.run(ctx, "plan", "-var=level=debug", "-out=saved.tfplan")
	shown, showErr := w.cli.Run(ctx, "show", "-json", "saved.tfplan")
	if err := errors.Join(applyErr, planErr, showErr, w.destroy(ctx)); err != nil {
		return 0, err
	}

	start := time.Now()
	r, err := report.Read(strings.NewReader(shown.Stdout))
	if err != nil {
		return 0, err
	}
	r.Markdown(report.CommentLimit)
	return time.Since(start), nil
}
