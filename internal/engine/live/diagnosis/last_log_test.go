package diagnosis

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// kubeletLogs are the answers of a kubelet at one moment.
type kubeletLogs struct{ previous, current string }

const removedRun = "removed"

func (k kubeletLogs) read(previous bool) (string, error) {
	text := k.current
	if previous {
		text = k.previous
	}
	if text == removedRun {
		return "", cluster.ErrLogLost
	}
	return text, nil
}

func TestTheLogOfACrashIsFoundThroughoutARestart(t *testing.T) {
	const cause = "the schema is too new"
	for moment, first := range map[string]kubeletLogs{
		"in the back-off":                       {cause, cause},
		"the next run has just started":         {cause, ""},
		"it has crashed, and the status is old": {removedRun, removedRun},
		"it has crashed, and the status is new": {removedRun, cause},
	} {
		for _, preferPrevious := range []bool{true, false} {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				got := lastLog(t.Context(), preferPrevious, func(previous bool) (string, error) {
					if time.Since(began) < time.Second/2 {
						return first.read(previous)
					}
					return kubeletLogs{removedRun, cause}.read(previous)
				})
				if got != cause {
					t.Errorf("%s, asking for previous=%t: got %q", moment, preferPrevious, got)
				}
			})
		}
	}
}

func TestMissingLogsLeaveTimeForTheExplanation(t *testing.T) {
	for logs, limit := range map[kubeletLogs]time.Duration{{"", ""}: 0, {removedRun, ""}: 0, {removedRun, removedRun}: ExplainTime/2 + logPause} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), ExplainTime)
			defer cancel()
			began := time.Now()
			for range 20 {
				lastLog(ctx, true, logs.read)
			}
			if took := time.Since(began); took > limit {
				t.Errorf("%+v: took %s, want at most %s", logs, took, limit)
			}
		})
	}
}
