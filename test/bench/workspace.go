package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing/fstest"
	"time"

	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// A workspace is a folder with a configuration and its state.
type workspace struct {
	path string
	cli  *tfcli.Dir
}

// newWorkspace writes a configuration into a new folder.
func (b *bench) newWorkspace(config string) (*workspace, error) {
	path, err := os.MkdirTemp(b.dir, "workspace-")
	if err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(path, "main.tf"), []byte(config), 0o600); err != nil {
		return nil, err
	}
	cli, err := tfcli.New(path, b.terraform, b.provider)
	if err != nil {
		return nil, err
	}
	return &workspace{path, cli.OnOneMachine()}, nil
}

// run runs a command of the CLI, which has to succeed, and returns how long it took.
func (w *workspace) run(ctx context.Context, command string, args ...string) (time.Duration, error) {
	start := time.Now()
	result, err := w.cli.Run(ctx, slices.Concat([]string{command, "-input=false", "-no-color"}, args)...)
	took := time.Since(start)
	if err == nil && result.ExitCode != 0 {
		err = fmt.Errorf("exit code %d\n%.4000s\n%.4000s", result.ExitCode, result.Stdout, result.Stderr)
	}
	if err != nil {
		return 0, fmt.Errorf("terraform %s: %w", command, err)
	}
	return took, nil
}

// runLast is like [workspace.run], and then destroys the configuration.
func (w *workspace) runLast(ctx context.Context, command string, args ...string) (time.Duration, error) {
	took, err := w.run(ctx, command, args...)
	return took, errors.Join(err, w.destroy(ctx))
}

// destroy leaves the cluster empty for the next measurement.
func (w *workspace) destroy(ctx context.Context) error {
	_, err := w.run(ctx, "destroy", "-auto-approve")
	return err
}

const chartYAML = "apiVersion: v2\nname: bench\nversion: 1.0.0\n"

// chartWorkspace writes a configuration with components of a chart that only has ConfigMaps.
func (b *bench) chartWorkspace(kubeconfig, namespace string, components, objects int) (*workspace, error) {
	w, err := b.newWorkspace(component.header(kubeconfig, namespace) + fmt.Sprintf(`
resource "component" "bench" {
  count     = %d
  name      = "bench-${count.index}"
  namespace = local.namespace
  source    = { helm_chart = { path = "${path.module}/chart" } }
  values    = local.mark
}
`, components))
	if err != nil {
		return nil, err
	}
	return w, os.CopyFS(filepath.Join(w.path, "chart"), fstest.MapFS{
		"Chart.yaml": {Data: []byte(chartYAML)},
		settingsFile: {Data: settingsTemplate(objects)},
	})
}

const settingsFile = "templates/settings.yaml"

func settingsTemplate(objects int) []byte {
	return fmt.Appendf(nil, `{{- range until %d }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $.Release.Name }}-{{ . }}
data:
  LOG_LEVEL: {{ $.Values.level }}
{{- end }}
`, objects)
}
