package main

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestComparisonTable(t *testing.T) {
	life := func(creating, planning, changing, destroying, megabytes int64) sample {
		return sample{create: creating * 1e6, plan: planning * 1e6, change: changing * 1e6, destroy: destroying * 1e6, memory: megabytes * 1e6}
	}
	helm := life(10000, 1000, 10000, 2000, 300)
	got := comparisonTable([]comparison{
		{workload{name: "shop"}, []pair{{life(8000, 1400, 2504, 1000, 300), helm}, {life(8000, 1400, 5000, 3000, 600), helm}}},
		{workload{name: "2 shops", releases: make([]release, 2)}, []pair{{life(9000, 2000, 9000, 1000, 300), helm}, {helm, helm}}},
	})
	rows := [][]string{
		{"shop", "create", "8.00 s", "10.00 s", "0.80", "0.7: OVER", "8.00 s", "10.00 s", "0.80", "1: within"},
		{"", "plan without changes", "1.40 s", "1.00 s", "1.40", "1.25: OVER", "1.40 s", "1.00 s", "1.40", "1.5: within"},
		{"", "change", "2.50 s", "10.00 s", "0.25", "0.25: within", "5.00 s", "10.00 s", "0.50", "0.5: within"},
		{"", "destroy", "1.00 s", "2.00 s", "0.50", "", "3.00 s", "2.00 s", "1.50", ""},
		{"", "peak memory", "300 MB", "300 MB", "1.00", "500 MB: within", "600 MB", "300 MB", "2.00", "500 MB: OVER"},
		{"2 shops", "create", "9.00 s", "10.00 s", "0.90", "", "10.00 s", "10.00 s", "1.00", ""},
	}
	if diff := cmp.Diff(rows, got.rows[:len(rows)]); diff != "" {
		t.Error(diff)
	}
}
