package engine_test

import (
	"strings"
	"sync"
	"testing"
	"time"
)

func TestDeleteHooksAreReadSideBySide(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.chartStory("c", settings+hookJob("a", "post-delete", "")+hookJob("b", "post-delete", ""))
	s.mustApply()
	second := make(chan struct{})
	noteSecond := sync.OnceFunc(func() { close(second) })
	r.wire.onceBefore(func(q request) bool {
		if strings.HasSuffix(q.path, "/jobs/b") {
			noteSecond()
		}
		return strings.HasSuffix(q.path, "/jobs/a")
	}, func() {
		select {
		case <-second:
		case <-time.After(patience):
			t.Error("the second hook is not read before the first has its answer")
		}
	})
	s.mustDestroy()
}
