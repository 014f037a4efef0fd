package engine_test

import (
	"fmt"
	"net/http"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

const serverRecord = "Secret/component.c"

const keptLogin = `
---
apiVersion: v1
kind: Secret
metadata: {name: login, annotations: {helm.sh/resource-policy: keep}}
data: {password: "{{ randAlphaNum 16 | b64enc }}"}
`

const generatedLogin = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: '{{ randAlphaNum 16 }}'}}\n"

func (r *rig) serverPassword() string { return fmt.Sprint(r.field("Secret/login", "data.password")) }

// loseObjects deletes objects with their pods, and waits until they are gone.
func (r *rig) loseObjects(ids ...string) {
	r.Helper()
	for _, id := range ids {
		obj := r.named(id)
		r.must(r.client(obj).Delete(r.Context(), obj.GetName(), metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)}))
	}
	for _, id := range ids {
		r.eventually(id+" is gone", func() bool { return r.live(id) == nil })
	}
}

// plannedDeletion is the plan of a destroy, for a state that has the arguments of the story's component.
func (s *story) plannedDeletion() engine.Deletion {
	s.Helper()
	s.refresh()
	if s.prior == nil {
		s.Fatal("the refresh has dropped the component")
	}
	s.prior.AdditionalManagedTypes = s.component.AdditionalManagedTypes
	s.prior.Dependencies = s.component.DependencyNames()
	return engine.Deletion{
		Identity:       s.identity(),
		Prior:          *s.prior,
		Timeout:        patience,
		SkipSafeguards: s.component.SkipSafeguards,
		Approved:       s.planDelete(),
	}
}

// destroyWithoutRecord destroys a component whose record is lost, and checks that this stores no other.
func (s *story) destroyWithoutRecord() error {
	s.Helper()
	deletion := s.plannedDeletion()
	s.wire.clear()
	_, err := s.runDeletion(s.Context(), deletion)
	s.compare([]string(nil), s.wire.all(func(q request) bool {
		return q.writes() && q.method == http.MethodPost && strings.HasSuffix(q.path, "/secrets")
	}))
	return err
}

// planReplacement is the plan of the create that replaces the component. The story's component may have a new name.
func (s *story) planReplacement() *plan.Plan {
	s.Helper()
	s.nextProcess()
	planned, err := s.engine.Plan(s.Context(), s.component, nil, plan.Options{Replaces: &s.prior.Private})
	s.must(err)
	return planned
}

// wantConsistent fails where Terraform would refuse the second plan of a replacement.
func (s *story) wantConsistent(first, second *plan.Plan) {
	s.Helper()
	before := first.Preview.Planned
	after := second.Preview.Planned
	if before.KnowsNames() {
		s.compare(true, after.KnowsNames())
		s.wantRepeated(before, after)
		for key := range after.UnknownContent {
			if !before.UnknownContent[key] {
				s.Errorf("%s was known, and is unknown now", key)
			}
		}
	}

	for _, describe := range []func(*plan.Plan) (string, bool){
		func(p *plan.Plan) (string, bool) { return p.Preview.Overview() },
		func(p *plan.Plan) (string, bool) { return p.Preview.Details(true) },
		func(p *plan.Plan) (string, bool) {
			_, knowsOverview := p.Preview.Overview()
			_, knowsDetails := p.Preview.Details(true)
			return reportData(p.Preview), knowsOverview && knowsDetails
		},
	} {
		if approved, known := describe(first); known {
			repeated, stillKnown := describe(second)
			s.compare(true, stillKnown)
			s.compare(approved, repeated)
		}
	}
}

// importAgain replaces the state of a component with that of its import, and refreshes it.
func (s *story) importAgain() {
	s.Helper()
	private, err := s.engine.Import(s.Context(), s.identity())
	s.must(err)
	s.prior = &record.Prior{Private: stored(s.T, private)}
	s.refresh()
}
