package diagnosis

import (
	"context"
	"errors"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// How often a lost log is requested, and the pause in between.
const (
	logAttempts = 4
	logPause    = 300 * time.Millisecond
)

// lastLog returns the log of a container's previous or current run, or else that of the other one. It is
// empty if there is none, or no permission to read it.
//
// The kubelet chooses the run by its own status, which can be ahead of the pod that was read. When a container crashes
// a second time, the kubelet removes the first run with its log. Until the kubelet has updated its status, requests for
// the current and for the previous log both lead to that removed run. So lastLog then tries again.
func lastLog(ctx context.Context, preferPrevious bool, read func(previous bool) (string, error)) string {
	for attempt := 1; ; attempt++ {
		lost := 0
		for _, previous := range []bool{preferPrevious, !preferPrevious} {
			switch text, err := read(previous); {
			case errors.Is(err, cluster.ErrLogLost):
				lost++
			case err == nil && text != "":
				return text
			}
		}

		// Only try again if both logs were lost, which is the race above. Logs that never come back must leave time
		// for the rest of the explanation.
		deadline, limited := ctx.Deadline()
		hurried := limited && time.Until(deadline) < ExplainTime/2
		if lost < 2 || attempt == logAttempts || hurried {
			return ""
		}
		select {
		case <-ctx.Done():
			return ""
		case <-time.After(logPause):
		}
	}
}
