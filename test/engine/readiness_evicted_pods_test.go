package engine_test

import (
	"testing"
)

func TestAnEvictedPodTakesNoBlame(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", troubledWorkload("Deployment", ""))
	s.mustApply()
	evicted := s.usedVolumes()[0].pod
	s.applyStatus("kubelet", "Pod/"+evicted,
		`{phase: Failed, reason: Evicted, conditions: [{type: Ready, status: "False", lastTransitionTime: "2020-01-01T00:00:00Z"}]}`)
	s.eventually("it has a successor", func() bool { return len(s.usedVolumes()) == 1 })

	s.write(troubledWorkload("Deployment", "cluster.test/fail: not-ready, cluster.test/log: no-database"))
	s.wantOmits(s.timesOut("no-database"), evicted)
	s.wantOmits(s.record().LastCause(), "Evicted")
	s.mustLive("Pod/" + evicted)
}
