package main

import (
	"context"
	"fmt"
	"runtime"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sensitive"
)

// growthBudget is how many times as long a job of ten times the size may take.
const growthBudget = 12

// A job has a size, and returns how long its measured part has taken.
type job func(ctx context.Context, size int) (time.Duration, error)

func (j job) experiment(name string, size int) experiment {
	return experiment{fmt.Sprintf("%s: %d", name, size), func(ctx context.Context) (sample, error) {
		took, err := j(ctx, size)
		return sample{"time": int64(took)}, err
	}}
}

// measureGrowth runs jobs in this process where it can, because the start of Terraform hides how their time grows.
func (b *bench) measureGrowth(ctx context.Context) (table, error) {
	t := table{
		title:  "Ten times the size",
		text:   "Only the plan and the prune include Terraform.",
		header: []string{"Job", "Size", "Time", "Tenfold", "Ratio", "Budget"},
		labels: 1,
	}
	for _, row := range []struct {
		name string
		size int
		job  job
	}{
		{"rendering a template: lines", 500, func(ctx context.Context, n int) (time.Duration, error) {
			return rendering(ctx, grownChart(1, n))
		}},
		{"rendering a chart: templates", 50, func(ctx context.Context, n int) (time.Duration, error) {
			return rendering(ctx, grownChart(n, 10))
		}},
		{"`component-migrate`: releases", 100, b.migration},
		{"empty plan of a blueprint: files of 7 kB", 100, b.blueprintPlan},
		{"prune: ConfigMaps", 100, b.prune},
		{"report: environments", 3, b.reporting},
	} {
		found, err := b.repeat(ctx, row.job.experiment(row.name, row.size), row.job.experiment(row.name, 10*row.size))
		if err != nil {
			return t, err
		}

		small, large := found[0].time("time"), found[1].time("time")
		t.rows = append(t.rows, []string{
			row.name, fmt.Sprint(row.size), milliseconds(small), milliseconds(large), ratio(large, small),
			budget(fmt.Sprint(growthBudget), large <= growthBudget*small),
		})
	}
	return t, nil
}

// grownChart has templates that each generate a password. Each of their other lines includes a helper.
func grownChart(templates, lines int) spec.Input {
	files := map[string][]byte{
		"Chart.yaml":             []byte(chartYAML),
		"templates/_helpers.tpl": []byte(`{{ define "name" }}{{ .Release.Name }}{{ end }}`),
	}
	for i := range templates {
		text := fmt.Appendf(nil, "apiVersion: v1\nkind: Secret\nmetadata:\n  name: secret-%d\nstringData:\n  password: {{ randAlpha 16 }}\n", i)
		for line := range lines {
			text = fmt.Appendf(text, "  key-%d: {{ include \"name\" . }}\n", line)
		}
		files[fmt.Sprintf("templates/%d.yaml", i)] = text
	}
	return spec.Input{Files: spec.Files{FS: memfs.New(files)}, Release: spec.Release{Name: "bench", Namespace: "bench"}}
}

// rendering returns the mean time of several first renderings of a chart, because one is too short to measure.
func rendering(ctx context.Context, in spec.Input) (time.Duration, error) {
	const renderings = 3
	var took time.Duration
	for range renderings {
		runtime.GC()
		start := time.Now()
		if _, err := new(sensitive.Renderer).Render(ctx, in); err != nil {
			return 0, err
		}
		took += time.Since(start)
	}
	return took / renderings, nil
}
