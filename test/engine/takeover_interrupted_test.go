package engine_test

import (
	"net/http"
	"strings"
	"testing"
)

// patchOf is like [writesTo], but does not hold for a create, such as that of the record.
func patchOf(name string) func(request) bool {
	return func(q request) bool { return q.method == http.MethodPatch && writesTo(name)(q) }
}

// interruptedTakeover is a release whose takeover has ended between the two requests for an object, such as
// "secrets/login". The provider manages Helm's fields of it, but has not written its manifest or its ownership labels.
func interruptedTakeover(t *testing.T, template, name string) helmRelease {
	s := newHelmRelease(t, "helm3", template)
	s.must(s.upgrade())
	s.importIt()

	s.wire.refuseAfter(patchOf(name))
	if s.dies() == nil {
		s.Fatal("the takeover succeeds")
	}
	s.compare(true, s.live(serverRecord) != nil)
	return s
}

func TestAKeptSecretKeepsItsDataAfterAnInterruptedTakeover(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(helmRelease){
		"in a destroy": func(s helmRelease) { s.mustDestroy() },
		"in a prune": func(s helmRelease) {
			s.template(releasedMaps("app"))
			s.unannounced = []string{s.place("ConfigMap/NAMESPACE/app")} // The killed apply may have reached it.
			s.mustApply()
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := interruptedTakeover(t, keptLogin+releasedMaps("app"), "secrets/login")
			before := s.mustLive("Secret/login")
			s.compare([]string(nil), s.ourMarks(before))
			s.compare("terraform-provider-component", before.GetManagedFields()[0].Manager)

			leave(s)

			after := s.mustLive("Secret/login")
			s.compare(before.Object["data"], after.Object["data"])
			s.compare([]string(nil), s.ourMarks(after))
			s.compare(true, s.live(releaseSecret) == nil)
		})
	}
}

func TestAWorkloadIsDestroyedAfterAnInterruptedTakeover(t *testing.T) {
	s := interruptedTakeover(t, workload("StatefulSet", "db", "replicas: 0,"), "statefulsets/db")

	// A controller writes the workload between the read and the request that labels it.
	s.wire.onceBefore(patchOf("statefulsets/db"), func() {
		s.editAs("operator", "StatefulSet.apps/db", `{"metadata": {"annotations": {"seen": "yes"}}}`)
	})

	s.mustDestroy()
	s.compare(true, s.live("StatefulSet.apps/db") == nil)
}

func TestAnObjectThatWasOnlyLabelledGivesUpTheFieldsOfHelm(t *testing.T) {
	const settings = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {DATA}}\n"
	s := newHelmRelease(t, "helm3", strings.Replace(settings, "DATA", "stays: a, leaves: b", 1))
	s.must(s.upgrade())
	s.importIt()

	// The takeover labels the ConfigMap for its prune, and fails before that.
	s.template(failingLater)
	_, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/check")
	s.compare(3, len(s.ourMarks(s.mustLive("ConfigMap/settings"))))
	s.wantFields(map[string]any{"ConfigMap/settings data.leaves": "b"})

	s.template(strings.Replace(settings, "DATA", "stays: a", 1))
	s.mustApply()
	s.wantFields(map[string]any{"ConfigMap/settings data": map[string]any{"stays": "a"}})
}

func TestAnInterruptedTakeoverCanBeReplaced(t *testing.T) {
	s := interruptedTakeover(t, releasedMaps("app"), "configmaps/app")
	s.refresh()
	first := s.planReplacement()
	// Terraform refuses an entry that says "adopted" before the deletion, and "created" after it.
	s.compare(true, first.Preview.Planned.CreateOrAdopt[s.place("ConfigMap/NAMESPACE/app")])

	s.deleteUnplanned()
	s.nextProcess()
	s.wantConsistent(first, s.mustPlan())
	s.mustApply()
}
