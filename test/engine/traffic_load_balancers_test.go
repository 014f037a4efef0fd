package engine_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/replacements"
)

const loadBalancerType = "type: LoadBalancer"

func frontService(spec, annotations string) string {
	front := newServedApp("front")
	front.serviceSpec = spec
	front.serviceAnnotations = annotations
	return front.service()
}

// balancerEnd returns why warnings say that the Service front loses its load balancer.
func balancerEnd(warnings []fault.Warning) string {
	_, why, _ := strings.Cut(saidOfService(titled(warnings, balancerLost), "front"), "   ")
	return why
}

func (s *story) balancerEndWith(manifests string) string {
	s.Helper()
	s.write(manifests)
	return balancerEnd(s.mustPlan().Checked.Warnings)
}

func (r *rig) awaitAddress() {
	r.Helper()
	r.eventually("the Service has an address", func() bool { return r.field("Service/front", "status.loadBalancer.ingress") != nil })
}

func TestAPlanWarnsBeforeALoadBalancerEnds(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", frontService(loadBalancerType, ""))
	s.mustApply()
	s.awaitAddress()
	renamed := strings.ReplaceAll(frontService(loadBalancerType, ""), "front", "public")
	for manifests, want := range map[string]string{
		frontService(loadBalancerType, "team: blue"): "",
		frontService("type: NodePort", ""):           "it gets another type",
		frontService("", ""):                         "it gets another type",
		frontService(loadBalancerType, "terraform-provider-component/update-policy: recreate"): "it is deleted and recreated",
		renamed: "it is deleted",
	} {
		s.compare(manifests+want, manifests+s.balancerEndWith(manifests))
	}
	s.wantOmits(s.deletionWarnings(), balancerLost)

	const replaced = "the replacement of the component deletes it"
	s.anotherRun()
	tainted, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{
		DispositionOfExisting: func(string) replacements.Disposition { return replacements.Replaced },
	})
	s.must(err)
	s.compare(replaced, balancerEnd(tainted.Checked.Warnings))
	s.compare(replaced, balancerEnd(s.engine.ReplacedLoadBalancers(t.Context(), s.identity(), *s.prior)))

	s.component.Defaults.Delete = component.DeleteOrphan
	s.compare("", s.balancerEndWith(renamed))
	s.write(frontService(loadBalancerType, ""))
	s.mustApply()
	s.compare("", balancerEnd(s.engine.ReplacedLoadBalancers(t.Context(), s.identity(), *s.prior)))
}

func TestALoadBalancerMovesQuietlyToAnotherComponent(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	front := frontService(loadBalancerType, "")
	a := r.story("a", settings+"\n---\n"+front)
	a.mustApply()
	r.awaitAddress()
	before := r.mustLive("Service/front").GetUID()

	b := r.story("b", front)
	b.component.Defaults.Adoption = component.AdoptAlways
	a.write(settings)
	run(t, a, b)
	b.mustPlan()
	leaving := a.mustPlan()
	r.compare("", balancerEnd(leaving.Checked.Warnings))
	_, err := a.execute(t.Context(), leaving.Preview.Planned.Objects)
	r.must(err)
	b.mustApply()
	r.compare(before, r.mustLive("Service/front").GetUID())
}

func TestALoadBalancerWithoutAnAddressEndsQuietly(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", frontService(loadBalancerType, "cluster.test/fail: pending"))
	s.component.Wait = component.WaitApplied
	_, err := s.apply()
	s.must(err)
	s.compare("", s.balancerEndWith(frontService("", "")))
	s.compare("", balancerEnd(s.engine.ReplacedLoadBalancers(t.Context(), s.identity(), *s.prior)))
}

func TestTheLoadBalancerOfAFailedInstallationEndsQuietly(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", frontService(loadBalancerType, "")+failingLater)
	_, err := s.apply()
	s.wantError(err, "check")
	s.awaitAddress()
	s.prior = nil // Terraform plans a create for the tainted resource.
	s.compare("", s.balancerEndWith(frontService("", "")))
}

// The manifest never has a type. The warning must agree with what the update does to it.
func TestAPlanKnowsWhetherTheLoadBalancerOfOthersStays(t *testing.T) {
	t.Parallel()
	for manager, ends := range map[string]bool{"kubectl-patch": true, "exposing-operator": false} {
		t.Run(manager, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", frontService("", ""))
			s.mustApply()
			s.editAs(manager, "Service/front", s.asJSON("spec: {type: LoadBalancer}"))
			s.awaitAddress()
			s.compare(ends, s.balancerEndWith(frontService("", "team: blue")) != "")
			s.mustApply()
			s.compare(ends, s.field("Service/front", "spec.type") != "LoadBalancer")
		})
	}
}

func TestTheAdviceToRecreateNamesItsPrice(t *testing.T) {
	t.Parallel()
	db := newServedApp("db")
	db.kind = "StatefulSet"
	s := newRig(t).story("c", frontService(loadBalancerType, "")+db.pods())
	s.mustApply()
	s.awaitAddress()
	const otherClass = loadBalancerType + ", loadBalancerClass: example.com/nlb"
	for manifests, want := range map[string]string{
		frontService(otherClass, ""):                                                    "load balancer",
		db.with(func(a *servedApp) { a.spec = "serviceName: other" }).pods():            "downtime",
		db.with(func(a *servedApp) { a.spec = "podManagementPolicy: Parallel" }).pods(): "",
	} {
		s.write(manifests)
		_, err := s.plan()
		s.wantError(err, recreateIfImmutable)
		s.compare(want, regexp.MustCompile("load balancer|downtime").FindString(full(err)))
	}
	s.compare("it is deleted and recreated", s.balancerEndWith(frontService(otherClass, recreateIfImmutable)))
}
