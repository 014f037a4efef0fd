package main

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestPlatformTable(t *testing.T) {
	empty := pair{
		sample{create: 7e9, plan: 2e9, changeAll: 1e9, cpuOf(create): 1e9, memoryOf(create): 120e6, privateMemoryOf(create): 80e6, state: 500e3},
		sample{create: 10e9, plan: 2e9, changeAll: 4e9, cpuOf(create): 2e9, memoryOf(create): 80e6, privateMemoryOf(create): 40e6, state: 500e3},
	}
	full := pair{
		sample{create: 8e9, plan: 3e9, cpuOf(create): 1e9, memoryOf(create): 80e6, state: 750e3},
		sample{create: 10e9, plan: 2e9, cpuOf(create): 4e9, memoryOf(create): 80e6, state: 500e3},
	}
	got := platformContest().table([]pair{empty, full})
	rows := [][]string{
		{"create", "7.00 s", "10.00 s", "0.70", "0.55: OVER", "8.00 s", "10.00 s", "0.80", "0.8: within"},
		{"plan without changes", "2.00 s", "2.00 s", "1.00", "0.8: OVER", "3.00 s", "2.00 s", "1.50", "1.1: OVER"},
		{"change of all charts", "1.00 s", "4.00 s", "0.25", "0.4: within", "", "", "", ""},
		{"CPU time, create", "1.00 s", "2.00 s", "0.50", "", "1.00 s", "4.00 s", "0.25", ""},
		{"peak memory, create", "120 MB", "80 MB", "1.50", "1.25: OVER", "80 MB", "80 MB", "1.00", "1.6: within"},
		{"private memory, create", "80 MB", "40 MB", "2.00", "", "", "", "", ""},
		{"size of the state", "500 kB", "500 kB", "1.00", "", "750 kB", "500 kB", "1.50", "700 kB: OVER"},
	}
	if diff := cmp.Diff(rows, got.rows); diff != "" {
		t.Error(diff)
	}
	if plotted := got.plot[0].rows; len(plotted) != 3 {
		t.Errorf("the plot must have only the three commands, but has %v", plotted)
	}
}
