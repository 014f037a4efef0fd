package engine_test

import (
	"testing"
)

// Flux records the manifests of a chart without their empty labels and annotations.
func TestEmptyMetadataMakesNoTakeoverAnUpgrade(t *testing.T) {
	chart := func(metadata string) string {
		return releasedMaps("app"+metadata) + hookJob("migrate", "pre-install,pre-upgrade", "") + `---
{apiVersion: batch/v1, kind: Job, metadata: {name: seed` + metadata + `},
  spec: {ttlSecondsAfterFinished: 0, template: {spec: {restartPolicy: Never, containers: [{name: c, image: app}]}}}}`
	}
	s := newHelmRelease(t, "helm3", chart(""))
	s.must(s.upgrade())
	s.eventually("the Job has expired", func() bool { return s.live("Job.batch/seed") == nil })
	s.importIt()
	s.template(chart(", annotations: null, labels: {a: b}"))
	s.compare(int64(2), s.mustPlan().Preview.Planned.Revision)

	s.template(chart(", annotations: null, labels: {}"))
	s.compare("3 to take over", s.mustPlan().Preview.Planned.Summary)
	s.wantOmits(s.planText(), "annotations", "labels")
	s.compare("", s.takeOver())
	s.compare(int64(1), s.prior.Revision)
}
