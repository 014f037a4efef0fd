package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestManyLossesTakeSeveralSentences(t *testing.T) {
	if diff := cmp.Diff([]string{"**Shop:** a; b; c; d.\n  Also e."}, lossLine("Shop", strings.Fields("a b c d e"))); diff != "" {
		t.Error(diff)
	}
}
