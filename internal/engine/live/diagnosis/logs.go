package diagnosis

import (
	"bufio"
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

const (
	// pastLines is how many existing lines of a log are read.
	pastLines = 200
	// longestLine limits a line of a log, in bytes. A longer one ends the read with an error. It is not split, because
	// the cut could be inside a secret, which would then not be masked.
	longestLine = 1 << 20
)

// StartedContainers returns the statuses of a pod's containers that are running or have ended, and so have a log.
func StartedContainers(pod *corev1.Pod) []corev1.ContainerStatus {
	containers := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	return slices.DeleteFunc(containers, func(c corev1.ContainerStatus) bool {
		return c.State.Running == nil && c.State.Terminated == nil
	})
}

// ReadLog passes the masked lines of a container's log to a function. With follow, it continues
// until the container or the context ends.
func ReadLog(
	ctx context.Context, s *session.Access, pod *corev1.Pod, container string, follow bool, each func(line string),
) error {
	stream, err := s.ProviderCluster().StreamLog(ctx, pod.Namespace, pod.Name, container, pastLines, follow)
	if err != nil {
		return err
	}
	defer stream.Close()

	lines := bufio.NewScanner(stream)
	lines.Buffer(nil, longestLine)
	lines.Split(cluster.ScanLog)

	// A private key spans several lines, so its mask has to remember the earlier ones.
	var keys redact.KeyLines
	for lines.Scan() {
		withoutKeys := strings.TrimRight(keys.Mask(lines.Text()), "\r\n")
		// Mask the secrets before the line is shortened, which could cut one in two.
		line := strings.TrimRight(s.Clean(withoutKeys), " \t\n")
		if line != "" {
			each(clip(line))
		}
	}
	return lines.Err()
}
