package wait

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
)

func TestPosition(t *testing.T) {
	for want, options := range map[string]Options{
		"4 of 5 objects ready":                    {Wave: progress.Wave{Number: 1, Total: 1, Objects: 5}},
		"wave 2 of 3: 1 of 5 objects ready":       {Wave: progress.Wave{Number: 2, Total: 3, Objects: 5}, Later: 3},
		"waiting for the pre-install hook 1 of 2": {Wave: progress.Wave{Event: "pre-install", Number: 1, Total: 2}},
		"rollback: 1 of 2 objects ready":          {OutwaitFailures: true},
	} {
		if got := progressText(options, 2, 1); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWhenTheTerminalNeedsTheCauseOfAWait(t *testing.T) {
	for name, c := range map[string]struct {
		waited, sinceRead time.Duration
		want              bool
	}{
		"the wait is long enough to be shown": {time.Hour, time.Hour, true},
		"it has only begun":                   {0, time.Hour, false},
		"the pods have just been read":        {time.Hour, 0, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			line := statusLine{began: time.Now().Add(-c.waited), lastRead: time.Now().Add(-c.sinceRead)}
			if got := line.needsCause(); got != c.want {
				t.Errorf("%s: got %t", name, got)
			}
		})
	}
}
