package report

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// longHash matches a commit or a digest, of which the first characters tell enough.
var longHash = regexp.MustCompile(`([0-9a-f]{8})[0-9a-f]{32,}`)

// versionChange returns the versions of a component for its row, such as "1.2.0 -> 1.3.0", or only the new one for a
// create. It is empty if the version stays, or if there is no new one, as in a destroy.
func versionChange(from, to string) string {
	if from == to || to == "" {
		return ""
	}
	return longHash.ReplaceAllString(strings.TrimPrefix(from+" -> "+to, " -> "), "$1")
}

// RestartedPods sums up the pods that restart, such as "5 pods", or "up to 5 pods" if any restart is not sure. It
// counts a workload instead if the plan does not know the number of its pods, as for a DaemonSet.
func (c Component) RestartedPods() string {
	var pods, workloads int
	var bound string
	for _, o := range c.Objects {
		if o.Restarts == "" {
			continue
		}
		if strings.HasPrefix(o.Restarts, upTo) || strings.HasSuffix(o.Restarts, ifNecessary) {
			bound = upTo
		}

		// The first word is a number, or the "its" of "its pods".
		count, _, _ := strings.Cut(strings.TrimPrefix(o.Restarts, upTo), " ")
		if n, err := strconv.Atoi(count); err == nil {
			pods += n
		} else {
			workloads++
		}
	}

	var parts []string
	if pods > 0 {
		parts = append(parts, phrase.Counted(pods, "pod", "pods"))
	}
	if workloads > 0 {
		parts = append(parts, phrase.Counted(workloads, "workload", "workloads"))
	}
	return bound + strings.Join(parts, ", ")
}

// These mark a restart that is not sure.
const (
	upTo        = "up to "
	ifNecessary = " if necessary"
)

// isGrave reports whether a concern is about something that the apply takes away. No row leaves that out.
func isGrave(concern overview.Concern) bool { return concern.Risk <= overview.RiskDowntime }
