package notice

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

const willRestart = "{n} {object|objects} of component {component} will restart {its|their} pods"

var (
	topicRestarts = &topic{
		title:   willRestart,
		closing: " The pods read Secrets that have changed. The plan cannot show the changed values, because the component has no record.",
	}
	topicRestartUnannounced = &topic{title: willRestart}
	topicNoRestart          = &topic{
		title:   "{n} {object|objects} of component {component} will not restart {its|their} pods",
		closing: " The API server stores the same pod template as before, so no pod is replaced.",
	}
)

// RestartForHiddenSecrets names a workload that restarts its pods although the plan cannot show why.
func RestartForHiddenSecrets(id object.ID) []Notice {
	return []Notice{noticeOfPods(topicRestarts, id, "")}
}

// RestartCorrection says whether a change restarts pods, unless the attribute "changes" says that already.
// It does not confirm a possible restart: a warning about one of nine workloads would read like the total.
// predicted is the answer of the dry run, or nil if there is none.
func RestartCorrection(change *decide.Change, announced overview.Restart, predicted *unstructured.Unstructured) []Notice {
	// A workload that is scaled to zero has no pods to restart.
	if predicted == nil || object.HasNoReplicas(change.Live.Object) {
		return nil
	}

	pods := preview.RestartedPods(change.Live.Object, predicted.Object) // For example "3 pods"; empty for none.
	// Only a dry run that contradicts the announcement is worth a notice.
	switch {
	case pods != "" && announced == overview.RestartNone:
		return []Notice{noticeOfPods(topicRestartUnannounced, change.ID, "   restarts "+pods)}
	case pods == "" && announced != overview.RestartNone:
		return []Notice{noticeOfPods(topicNoRestart, change.ID, "")}
	}
	return nil
}

// noticeOfPods returns a notice about a workload, which the warning about a takeover takes into account.
func noticeOfPods(about *topic, id object.ID, remark string) Notice {
	return Notice{topic: about, object: id.String(), lines: []string{" " + id.String() + remark}}
}
