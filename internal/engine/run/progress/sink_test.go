package progress

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

func TestSinkMasksForEverySubscriber(t *testing.T) {
	var lines, notes []string
	logged := NewSink("shop/web",
		strings.NewReplacer("hunter2", "***").Replace).With(Log(func(_ context.Context, line string) { lines = append(lines, line) }))
	both := logged.With(func(_ context.Context, e Event) { notes = append(notes, e.Reason+": "+e.Note) })

	both.Emit(t.Context(), Failed("ApplyFailed", fault.ComponentErrorf("hunter2 is invalid", "details"), time.Second))
	both.Emit(t.Context(), EnteredPhase("Applying", "hunter2"))
	logged.Emit(t.Context(), Waiting("for %s", "hunter2"))

	want := [][]string{
		{"component shop/web: ApplyFailed after 1s: *** is invalid", "component shop/web: waiting for ***"},
		{"ApplyFailed: *** is invalid", "Applying: ***"},
	}
	if diff := cmp.Diff(want, [][]string{lines, notes}); diff != "" {
		t.Error(diff)
	}
}

func TestTexts(t *testing.T) {
	only, second := Wave{Number: 1, Total: 1}, Wave{Number: 2, Total: 3, Order: 5, Objects: 4}
	for want, e := range map[string]Event{
		"wave 1 of 1: ready after 1s|": WaveReady(only, time.Second),
		"wave 2 of 3: ready after 1s|wave 2 of 3 (apply-order 5) is ready: 4 objects, after 1s": WaveReady(second, time.Second),
		"wave 2 of 3: waiting for 1: a|": Unready(second, []string{"a"}),
		"waiting for 1: a|":              Unready(Wave{}, []string{"a"}),
		"deleting 1: a; leaving 1: b|":   Deleting([]string{"a"}, []string{"b"}),
	} {
		if got := e.Line + "|" + e.Note; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
