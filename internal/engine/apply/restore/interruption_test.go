package restore

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestTheTimeThatAnInterruptedRollbackHas(t *testing.T) {
	for name, test := range map[string]struct {
		cause     error
		waits     time.Duration
		outOfTime bool
	}{
		"after Ctrl-C":               {context.Canceled, 2500 * time.Millisecond, false},
		"after the block's timeouts": {context.DeadlineExceeded, 10 * time.Second, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				run, interrupt := context.WithCancelCause(t.Context())
				writes, cancel := outlive(run)
				defer cancel()
				waitLimit, _ := waitLimitAfter(run)
				interrupted := time.Now().Add(time.Minute)
				time.AfterFunc(time.Minute, func() { interrupt(test.cause) })
				for range 3 {
					waiting, stop := waitLimit.Limit(writes)
					<-waiting.Done()
					stop()
				}
				if got := time.Since(interrupted); got != test.waits {
					t.Errorf("the waits have taken %s, want %s", got, test.waits)
				}
				<-writes.Done()
				if got := time.Since(interrupted); got != 10*time.Second || fault.IsOutOfTime(writes) != test.outOfTime {
					t.Errorf("the writes have ended after %s: %v", got, context.Cause(writes))
				}
			})
		})
	}
}

func TestWhichRunsCountAsCancelled(t *testing.T) {
	for cause, want := range map[error]bool{nil: false, context.Canceled: true, context.DeadlineExceeded: false} {
		if got := isCancelled(testinput.Context(t, cause)); got != want {
			t.Errorf("after %v: got %t", cause, got)
		}
	}
}
