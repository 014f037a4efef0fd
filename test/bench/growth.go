package main

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sensitive"
)

// growthBudget is how many times as long a chart of ten times the size may take.
const growthBudget = 12

// measureGrowth renders charts in this process, because the start of Terraform would hide how their
// time grows.
func (*bench) measureGrowth(ctx context.Context) (table, error) {
	t := table{
		title: "Ten times the size",
		text: "The time to render a chart for the first time, without Terraform. Each template generates a\n" +
			"password, and each of its other lines includes a helper.",
		header: []string{"What grows", "Before", "After", "Ratio", "Budget"},
		labels: 1,
	}
	progress("the growth of charts")
	for _, row := range []struct {
		name         string
		small, large render.Input
	}{
		{"one template, from 500 to 5,000 lines", grownChart(1, 500), grownChart(1, 5000)},
		{"a chart, from 50 to 500 templates", grownChart(50, 10), grownChart(500, 10)},
	} {
		small, err := renderTime(ctx, row.small)
		if err != nil {
			return t, err
		}
		large, err := renderTime(ctx, row.large)
		if err != nil {
			return t, err
		}
		t.rows = append(t.rows, []string{
			row.name, milliseconds(small), milliseconds(large), ratio(large, small),
			budget(fmt.Sprint(growthBudget), large <= growthBudget*small),
		})
	}
	return t, nil
}

func grownChart(templates, lines int) render.Input {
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
	return render.Input{FS: memfs.New(files), Name: "bench", Namespace: "bench"}
}

// renderTime returns the median of five renderings.
func renderTime(ctx context.Context, in render.Input) (time.Duration, error) {
	var times []time.Duration
	for range 5 {
		runtime.GC()
		start := time.Now()
		if _, err := sensitive.Render(ctx, in); err != nil {
			return 0, err
		}
		times = append(times, time.Since(start))
	}
	slices.Sort(times)
	return times[2], nil
}
