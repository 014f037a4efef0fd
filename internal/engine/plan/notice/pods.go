package notice

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

var topicPodsWontStart = &topic{
	title:  "The pods of {n} {object|objects} of component {component} are not expected to start",
	threat: threat.Outage,
	closing: " Unless an operator or another resource provides what is missing, the pods cannot start. " +
		`To turn off this check, add "pod_start" to skip_checks.`,
}

// PodsWontStart lists the reasons why the new pods of a workload would not start.
func PodsWontStart(id object.ID, reasons []string) []Notice {
	var lines []string
	for _, reason := range reasons {
		lines = append(lines, "     "+strings.Join(strings.Fields(reason), " "))
	}
	return noticeOf(topicPodsWontStart, blockOf(id.String(), lines)...)
}
