package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// storeWithMemory returns a StatefulSet whose only pod has a request.
func storeWithMemory(request string) string {
	return strings.Replace(workload("StatefulSet", "store", "replicas: 1,"), "name: x,", "name: x, resources: {requests: {memory: "+request+"}},", 1)
}

func (s *story) plannedPodReasons() string {
	s.Helper()
	return strings.Join(podReasons(s.mustPlan().Checked.Warnings), "\n")
}

func TestAPlanWarnsOfAnInvalidPod(t *testing.T) {
	t.Parallel()
	const (
		limits  = "{apiVersion: v1, kind: LimitRange, metadata: {name: team}, spec: {limits: [{type: Container, default: {memory: 512Mi}}]}}"
		request = "/spec/template/spec/containers/0/resources/requests/memory"
		refusal = "must be less than or equal to memory limit"
	)
	r := newRig(t)
	s := r.story("c", limits+storeWithMemory("256Mi"))
	s.mustApply()
	s.write(limits + storeWithMemory("1024Mi"))
	r.wantSays(s.plannedPodReasons(), `refuses a Pod: spec.containers[0].resources.requests: Invalid value: "1Gi"`, refusal)

	s.component.SensitiveFields = component.FieldPaths{"*": {request}}
	masked := s.plannedPodReasons()
	r.wantSays(masked, refusal)
	r.wantOmits(masked, "1Gi", "1024")
	s.component.SensitiveFields = nil

	s.component.IgnoreFields = component.FieldPaths{"*": {request}}
	s.write(limits + strings.Replace(storeWithMemory("1Gi"), "app:1", "app:2", 1))
	r.compare("", s.plannedPodReasons())
	s.component.IgnoreFields = nil

	s.write(strings.Replace(limits, "512Mi", "2Gi", 1) + storeWithMemory("1Gi"))
	r.compare("", s.plannedPodReasons())

	// The real pod has the limit that a controller has added, and starts.
	r.apply("sizer", "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: store}, "+
		"spec: {template: {spec: {containers: [{name: x, resources: {limits: {memory: 2Gi}}}]}}}}")
	s.write(limits + storeWithMemory("1Gi"))
	r.compare("", s.plannedPodReasons())
	s.mustApply()
}

func TestAPlanWarnsOfAPodThatOutgrowsItsQuota(t *testing.T) {
	t.Parallel()
	const refusal = "exceeded quota: team"
	r := newRig(t)
	quota := quotaOf("memory: 1Gi")
	cache := func(request string) string { return strings.ReplaceAll(storeWithMemory(request), "store", "cache") }
	s := r.story("c", quota+cache("256Mi")+storeWithMemory("512Mi"))
	s.mustApply()
	r.eventually("the quota counts both pods", func() bool { return r.field("ResourceQuota/team", "status.used.memory") == "768Mi" })
	for _, fitting := range []string{
		quota + cache("256Mi") + storeWithMemory("768Mi"),
		quota + cache("100Mi") + storeWithMemory("900Mi"),
		quotaOf("memory: 4Gi") + cache("256Mi") + storeWithMemory("2Gi"),
	} {
		s.write(fitting)
		r.compare("", s.plannedPodReasons())
	}
	for _, tooLarge := range []string{
		quota + cache("100Mi") + storeWithMemory("2Gi"),
		quota + strings.Replace(cache("256Mi"), "app:1", "app:2", 1) + storeWithMemory("900Mi"),
		quota + cache("256Mi") + storeWithMemory("900Mi"),
	} {
		s.write(tooLarge)
		r.wantSays(s.plannedPodReasons(), refusal)
	}
	s.component.SensitiveFields = component.FieldPaths{"StatefulSet.apps/*/store": {"/spec/template/spec/containers/0/resources"}}
	r.wantSays(s.plannedPodReasons(), "requested: (sensitive), used: (sensitive)")
	s.component.SensitiveFields = nil
	s.timesOut(refusal)
}
