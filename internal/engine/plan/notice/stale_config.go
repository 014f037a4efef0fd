package notice

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

var topicStaleConfig = &topic{
	title: "The pods of {n} {object|objects} of component {component} will miss a new configuration",
	closing: " With Helm, an annotation with a random value or the time restarts these pods at each upgrade. " +
		"The component keeps this value, because the chart also uses it elsewhere, or Helm has generated it. " +
		"To restart pods when their configuration changes, set config_hash = true in the block post_build.",
}

// StaleConfig names the workloads that rely on a random or timed annotation to get a changed ConfigMap or Secret,
// if the plan could not generate that annotation again.
func StaleConfig(f Findings) (notices []Notice) {
	p := f.Preview
	// Without generated values, there is no such annotation. In a create, all pods start with the new configuration.
	if len(p.Desired.Rendered.Generated) == 0 || p.Baseline.IsCreate() {
		return nil
	}

	for _, change := range f.Changes {
		// New pods read the new configuration anyway, so the notice is for workloads that keep their running ones.
		getsNewPods := change.Live == nil || change.Hook != nil || change.Action() == decide.Recreate
		if getsNewPods || !p.KeepsRunningPods(change.Want) {
			continue
		}

		changed := p.ChangedConfigOf(change.Want)
		if len(changed) > 0 &&
			generated.HasRestartAnnotation(change.Want, p.Desired.Rendered.Generated, p.Desired.HelmGeneratedFields) {
			line := " " + change.Key + "   reads changed data of " + phrase.Listed(changed)
			notices = append(notices, noticeOf(topicStaleConfig, line)...)
		}
	}
	return notices
}
