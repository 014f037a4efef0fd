package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

func TestExactCountsAddedFieldsAsDrift(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.chartStory("c", webWithReplicas("1")+"\n---\n"+hookJob("migrate", "post-install,pre-upgrade", ""))
	s.mustApply()
	hook := r.mustLive("Job.batch/migrate").GetUID()
	r.setByHand("env: [{name: FEATURE, value: x}]")
	s.wantNothingToDo()

	s.component.Reconcile = component.ReconcileExact
	planned := s.shortPlan()
	s.compare(false, planned.NothingToDo)
	s.compare("applied again (2); restarts 1 pod", planned.Preview.Planned.Changes[r.place(hotfixedKey)])
	s.wantSays(savedText(planned), "Overview: 1 to run again", editsRemoved+": Deployment web: env[FEATURE]")

	result := s.mustApply()
	s.wantOmits(r.podTemplateOfWeb(), "FEATURE")
	s.compare(hook, r.mustLive("Job.batch/migrate").GetUID())
	s.compare(int64(1), result.Revision)

	// After terraform apply -refresh-only, only private state tells plan -refresh=false to take no shortcut.
	s.compare(true, s.skipsRendering())
	r.setByHand("env: [{name: FEATURE, value: x}]")
	s.refresh()
	s.anotherRun()
	planned, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{SameArguments: true})
	s.must(err)
	s.compare(false, planned.NothingToDo)
}

func TestWhatIsNoDriftWithExact(t *testing.T) {
	t.Parallel()
	const prefix = "terraform-provider-component/"
	r := newRig(t)
	s := r.charted("c", map[string]string{
		"Chart.yaml":        "{apiVersion: v2, name: c, version: 1.0.0}",
		"crds/widgets.yaml": schemalessType("Widget", "GROUP"),
		"templates/all.yaml": webWithReplicas("0") + "\n---\n" + configMap("ignored") + "\n---\n" + configMap("controlled") +
			"\n---\n" + annotatedMap("merged", prefix+"update-policy: ssa-merge", "v") +
			"\n---\n" + annotatedMap("once", prefix+"reconcile-policy: once", "v"),
	})
	s.component.Reconcile = component.ReconcileExact
	s.component.IgnoreFields = map[string][]string{"ConfigMap/*/ignored": {"/data"}}
	s.mustApply()

	const added = `{"data": {"added": "1"}}`
	for _, name := range []string{"ignored", "merged", "once"} {
		r.edit("ConfigMap/"+name, added)
	}
	r.editAs("an-operator", "ConfigMap/controlled", added)
	r.editAs("kubectl-annotate", "ConfigMap/controlled", `{"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}}`)
	r.editAs("kubectl-rollout", hotfixedWeb, restartByHand)
	r.edit("CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP", `{"metadata": {"labels": {"added": "1"}}}`)
	s.wantNothingToDo()

	s.template(annotatedMap("exact", prefix+"reconcile-policy: exact", "v"))
	s.wantRefused("reconcile-policy", "exact")
}

func TestExactWithThePolicyReplace(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", workload("StatefulSet", "db", "replicas: 0,"))
	s.component.Reconcile = component.ReconcileExact
	s.component.Defaults.Update = component.UpdateReplace
	s.mustApply()

	// Unlike a server-side apply, a replacement removes the fields of a web console.
	r.editAs("Mozilla", dbSet, `{"spec": {"minReadySeconds": 5}}`)
	s.compare(false, s.shortPlan().NothingToDo)

	// The API server sets this default again, and the next plan must still be empty.
	r.apply("kubectl", "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {podManagementPolicy: OrderedReady}}")
	s.mustApply()
	r.wantFields(map[string]any{dbSet + " spec.minReadySeconds": nil})

	r.editAs("kubectl-rollout", dbSet, restartByHand)
	s.wantNothingToDo()
}
