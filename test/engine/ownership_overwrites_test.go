package engine_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// wantOverwrites expects the keys that a plan is sure to overwrite, and none of which it is unsure.
func (s *story) wantOverwrites(planned *plan.Plan, keys ...string) {
	s.Helper()
	s.compare(s.place(strings.Join(keys, " ")), strings.Join(planned.Overwrites().Certain, " "))
	s.compare([]string(nil), planned.Overwrites().Possible)
}

// createAs creates objects as a client does that does not use server-side apply.
func (r *rig) createAs(manager, manifests string) {
	r.Helper()
	for _, obj := range r.parse(manifests) {
		_, err := r.client(obj).Create(r.Context(), obj, metav1.CreateOptions{FieldManager: manager})
		r.must(err)
		if !r.typeOf(obj).Namespaced {
			r.leaves(obj)
		}
	}
}

func TestOnlyAnAdoptionThatLosesAValueIsAnOverwrite(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	secret := func(name, data string) string {
		return "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: {" + data + "}}"
	}
	const service = "\n---\n{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: None, ports: [{port: 80}]}}\n---\n"
	unchanged := service + pods("web", 1) + secret("equal", "user: shop")
	r.createAs("kubectl-create", unchanged+secret("changed", "password: only-copy")+
		secret("shrunk", "user: shop, token: only-copy")+secret("grown", "user: shop"))
	r.createAs("operator", secret("shared", "user: shop, token: only-copy"))
	r.eventually("the ServiceAccount exists", func() bool { return r.live("ServiceAccount/default") != nil })

	s := r.story("c", unchanged+secret("changed", "password: default")+secret("shrunk", "user: shop")+
		secret("grown", "user: shop, role: admin")+secret("shared", "user: shop")+secret("new", "user: shop")+`
---
{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE, labels: {team: shop}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, annotations: {role: shop}}}`)
	s.wantOverwrites(s.mustPlan(), "Secret/NAMESPACE/changed", "Secret/NAMESPACE/shrunk")

	// The repeated plan and that of the apply find the same, although the dry runs have passed a moment ago.
	again, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Apply: true})
	s.must(err)
	s.wantOverwrites(again, "Secret/NAMESPACE/changed", "Secret/NAMESPACE/shrunk")

	s.mustApply()
	r.wantFields(map[string]any{"Secret/shrunk data.token": nil, "Secret/shared data.token": "b25seS1jb3B5"})

	s.write(secret("changed", "password: another"))
	s.component.Defaults.Delete = component.DeleteOrphan
	s.wantOverwrites(s.mustPlan())
}

func TestAnEqualDefinitionOfKubectlLosesNothing(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	definition := strings.NewReplacer("MORE", "", ", annotations: {terraform-provider-component/delete-policy: orphan}", "").Replace(toolType)
	r.createAs("kubectl-client-side-apply", definition)
	r.editAs("kubectl-client-side-apply", sharedDefinition,
		`{"metadata": {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{}"}}}`)

	s := r.charted("c", map[string]string{"Chart.yaml": "{apiVersion: v2, name: tools, version: 1.0.0}", "crds/tools.yaml": definition})
	planned := s.mustPlan()
	s.compare(decide.Adopt, actions(planned)[r.place(sharedDefinition)])
	s.wantOverwrites(planned)
	s.wantOmits(text(planned.Checked.Warnings), "will lose fields")
	s.mustApply()
}

func TestAnAdoptionWithoutADryRunMayOverwrite(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(configMap("settings"))
	s := r.story("c", configMap("settings")+"\n---\n"+configMap("new"))
	want := plan.Overwrites{Possible: []string{r.place("ConfigMap/NAMESPACE/settings")}}

	s.engine = r.onlyReading()
	s.compare(want, s.mustPlan().Overwrites())

	s.component.Defaults.Adoption = component.AdoptAlways
	s.wantOverwrites(s.mustPlan())
}

func TestTheRetryOfAKilledCreateOverwritesOnlyWhatItHasNotReached(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	maps := func(value string) string {
		return annotatedMap("early", "", value) + annotatedMap("late", "terraform-provider-component/apply-order: '1'", value)
	}
	r.createAs("kubectl-create", maps("former"))
	s := r.story("c", maps("first"))
	// That request only takes over the fields of kubectl.
	s.killApplyAfter(writesTo("configmaps/late"))
	s.compare(false, s.engine.MayReplace(t.Context(), s.identity()))

	s.write(maps("second"))
	s.wantOverwrites(s.mustPlan(), "ConfigMap/NAMESPACE/late")
	s.mustApply()

	// From now on, a create with this name follows a deletion.
	s.compare(true, s.engine.MayReplace(t.Context(), s.identity()))
	s.mustDestroy()
	s.compare(false, s.engine.MayReplace(t.Context(), s.identity()))
}

func TestOnlyItsOwnLeftoversNeedNoApproval(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", annotatedMap("left", "", "new"))
	key, value := s.engine.Access().OwnerLabels().DisownedAnnotation(s.mustPlan().Preview.Baseline.Owner, component.Owner{})
	r.create(annotatedMap("left", key+": '"+value+"'", "former"))

	s.wantOverwrites(s.mustPlan())
	other := r.story("other", annotatedMap("left", "", "new"))
	other.anotherRun()
	other.wantOverwrites(other.mustPlan(), "ConfigMap/NAMESPACE/left")
	s.mustApply()
}

func TestTheTakeoverOfAReleaseIsNoOverwrite(t *testing.T) {
	s := newHelmRelease(t, "helm3", annotatedMap("settings", "", "former"))
	s.must(s.upgrade("--install"))
	s.importIt()
	s.template(annotatedMap("settings", "", "new"))
	planned := s.mustPlan()
	s.compare(decide.Adopt, actions(planned)[s.place("ConfigMap/NAMESPACE/settings")])
	s.wantOverwrites(planned)
	s.mustApply()
}

// Terraform also calls the apply if only a timeout has changed. Its plan has not looked at any live object.
func TestAnApplyOfAnEmptyPlanOverwritesNoOwnerlessDefinition(t *testing.T) {
	t.Parallel()
	labelled := func(name string) string {
		return strings.Replace(tools("", name), "metadata: {", "metadata: {labels: {from: "+name+"}, ", 1)
	}
	s := afterNewerOwner(t, labelled("a"), labelled("b"))
	s.wantNothingToDo()

	applied, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{Apply: true})
	s.must(err)
	s.wantOverwrites(applied)
	s.mustApply()
	s.wantFields(map[string]any{sharedDefinition + " metadata.labels.from": "a"})

	s.write(labelled("b") + "\n---\n" + configMap("more"))
	s.wantOverwrites(s.mustPlan(), sharedDefinition)
	s.mustApply()
	s.wantFields(map[string]any{sharedDefinition + " metadata.labels.from": "b"})
}
