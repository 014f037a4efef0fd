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

// growthBudget is how many times as long a chart of ten times the size may take.
const growthBudget = 12

// measureGrowth renders charts in this process, because the start of Terraform would hide how their
// time grows.
func (b *bench) measureGrowth(ctx context.Context) (table, error) {
	t := table{
		title: "Ten times the size",
		text: "The time to render a chart for the first time, without Terraform. Each template generates a\n" +
			"password, and each of its other lines includes a helper.",
		header: []string{"What grows", "Before", "After", "Ratio", "Budget"},
		labels: 1,
	}
	for _, row := range []struct {
		name         string
		small, large spec.Input
	}{
		{"one template, from 500 to 5,000 lines", grownChart(1, 500), grownChart(1, 5000)},
		{"a chart, from 50 to 500 templates", grownChart(50, 10), grownChart(500, 10)},
	} {
		found, err := b.repeat(ctx, rendering(row.name+", before", row.small), rendering(row.name+", after", row.large))
		if err != nil {
			return t, err
		}
		small, large := found[0].time("time"), found[1].time("time")
		t.rows = append(t.rows, []string{
			row.name, milliseconds(small), milliseconds(large), ratio(large, small),
			budget(fmt.Sprint(growthBudget), large <= growthBudget*small),
		})
	}
	return t, nil
}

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

// rendering returns the experiment that renders a chart. A run is the mean of several renderings,
// because one is too short to measure.
func rendering(name string, in spec.Input) experiment {
	const renderings = 3
	return experiment{name, func(ctx context.Context) (sample, error) {
		var took time.Duration
		for range renderings {
			runtime.GC()
			start := time.Now()
			if _, err := new(sensitive.Renderer).Render(ctx, in); err != nil {
				return nil, err
			}
			took += time.Since(start)
		}
		return sample{"time": int64(took / renderings)}, nil
	}}
}
