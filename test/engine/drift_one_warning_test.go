package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

func TestOneWarningCoversAllEdits(t *testing.T) {
	t.Parallel()
	const (
		login = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {user: admin-of-the-shop}}\n---\n"
		edits = `3 objects of component NAMESPACE/c were modified outside Terraform
 ConfigMap/NAMESPACE/edited   set by kubectl-edit:
     .data.k
 Secret/NAMESPACE/login   set by kubectl-edit, not in the manifest:
     .data.token: (sensitive) -> (removed)
 ConfigMap/NAMESPACE/edited   set by kubectl-label, not in the manifest:
     .metadata.labels.team: "blue" -> (removed)
 ConfigMap/NAMESPACE/idle   set by kubectl-patch, and kept until its next update:
     .data.feature
`
	)
	maps := annotatedMap("edited", "", "a") + annotatedMap("idle", "terraform-provider-component/reapply-interval: 24h", "a")
	s := newRig(t).story("c", login+maps)
	s.mustApply()

	s.edit("ConfigMap/edited", `{"data": {"k": "by hand"}}`)
	s.editAs("kubectl-label", "ConfigMap/edited", `{"metadata": {"labels": {"team": "blue"}}}`)
	s.editAs("kubectl-patch", "ConfigMap/idle", `{"data": {"feature": "on"}}`)
	s.edit("Secret/login", `{"stringData": {"token": "S3cr3t-Zq9"}}`)
	s.write(strings.Replace(login, "admin-of", "owner-of", 1) + maps)

	warnings := s.mustPlan().Checked.Warnings
	listed, advice, _ := strings.Cut(text(warnings), " An update undoes these edits.")
	s.compare(1, len(warnings))
	s.compare(s.place(edits), listed)
	s.compare(1, strings.Count(advice, "\n"))
	s.wantSays(advice, "terraform-provider-component/update-policy: ssa-merge", "ignore_changes has no effect on drift")
}

func TestAPlanWithoutARefreshWarnsOfTheEditsThatItUndoes(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", annotatedMap("x", "", "a"))
	s.mustApply()
	s.edit("ConfigMap/x", `{"data": {"k": "by hand", "extra": "hotfix"}}`)
	s.write(annotatedMap("x", "", "b"))
	s.anotherRun()

	planned, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{})
	s.must(err)
	s.compare(1, len(planned.Checked.Warnings))
	s.wantSays(text(planned.Checked.Warnings), "1 object of component NAMESPACE/c was modified outside Terraform",
		"set by kubectl-edit: .data.k", `.data.extra: "hotfix" -> (removed)`)
}

func TestAdviceKeepsAnAddedField(t *testing.T) {
	t.Parallel()
	for name, follow := range map[string]func(s *story, said string){
		"no advice is followed": nil,
		"the manifest gets it":  func(s *story, _ string) { s.write(annotatedMap("x", "", "b, extra: hotfix")) },
		"it is ignored":         func(s *story, _ string) { s.component.IgnoreFields = component.FieldPaths{"*": {"/data/extra"}} },
		"the update merges": func(s *story, said string) {
			s.write(annotatedMap("x", s.advisedAnnotation(said, "update-policy"), "b"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", annotatedMap("x", "", "a"))
			s.mustApply()
			s.edit("ConfigMap/x", `{"data": {"extra": "hotfix"}}`)
			s.write(annotatedMap("x", "", "b"))
			if follow != nil {
				follow(s, s.planWarnings())
				s.wantNoWarning()
			}

			s.mustApply()
			s.compare(follow != nil, s.field("ConfigMap/x", "data.extra") == "hotfix")
		})
	}
}
