package main

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestPlatformTable(t *testing.T) {
	helm := sample{create: 10e9, plan: 2e9, destroy: 4e9, memoryOf(plan): 80e6}
	ours := sample{create: 7e9, plan: 3e9, destroy: 2e9, memoryOf(plan): 120e6}
	got := platformTable(pair{ours, helm}, pair{helm, helm})
	rows := [][]string{
		{"create", "7.00 s", "10.00 s", "0.70", "0.7: within", "10.00 s", "10.00 s", "1.00"},
		{"plan without changes", "3.00 s", "2.00 s", "1.50", "1: OVER", "2.00 s", "2.00 s", "1.00"},
		{"destroy", "2.00 s", "4.00 s", "0.50", "", "4.00 s", "4.00 s", "1.00"},
		{"peak memory, plan without changes", "120 MB", "80 MB", "1.50", "2: within", "80 MB", "80 MB", "1.00"},
	}
	if diff := cmp.Diff(rows, got.rows); diff != "" {
		t.Error(diff)
	}
	losses := []string{"**Platform with local charts:** plan without changes (1.50); peak memory, plan without changes (1.50)."}
	if diff := cmp.Diff(losses, got.losses); diff != "" {
		t.Error(diff)
	}
}
