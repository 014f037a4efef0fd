package notice

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// PodsWontStart lists the reasons why the new pods of a workload would not start.
func PodsWontStart(id object.ID, reasons []string) []Notice {
	var lines []string
	for _, reason := range reasons {
		lines = append(lines, "     "+strings.Join(strings.Fields(reason), " "))
	}
	return noticeOf(topicPodsWontStart, blockOf(id.String(), lines)...)
}
