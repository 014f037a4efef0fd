package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const (
	editedOutside = "modified outside Terraform"
	noRollout     = "No workload starts a rolling update."
	releasedWebID = "Deployment.apps/web"
)

// editWeb changes the only container of everydayWeb.
func (r *rig) editWeb(manager string, edit func(container map[string]any)) {
	r.Helper()
	containers, _ := r.field(releasedWebID, "spec.template.spec.containers").([]any)
	container, _ := containers[0].(map[string]any)
	edit(container)
	r.editAs(manager, releasedWebID, `{"spec": {"template": {"spec": {"containers": `+canonical(containers)+`}}}}`)
}

func TestATakeoverNamesTheEditsThatItResets(t *testing.T) {
	t.Parallel()
	const rollout = "This workload starts a rolling update: Deployment.apps/NAMESPACE/web."
	hotfix := func(container map[string]any) { container["image"] = "web:hotfix" }
	debug := func(container map[string]any) { container["args"] = []any{"--debug"} }
	for name, c := range map[string]struct {
		edit     func(map[string]any)
		manager  string
		policy   component.UpdatePolicy
		says     []string
		omits    []string
		restarts bool
	}{
		"no edit": {func(map[string]any) {}, "kubectl-set", component.UpdateSSAOverride, []string{noRollout}, []string{"set by", "keep values"}, false},
		"a hotfix": {hotfix, "kubectl-set", component.UpdateSSAOverride,
			[]string{rollout, editedOutside, "set by kubectl-set:", `[name="web"].image`}, []string{"web:4711"}, true},
		"a hotfix with replace":   {hotfix, "web-console", component.UpdateReplace, []string{rollout, editedOutside, "set by web-console:"}, nil, true},
		"an argument":             {debug, "kubectl-set", component.UpdateSSAOverride, []string{rollout, "will lose fields", ".args"}, nil, true},
		"an argument and replace": {debug, "kubectl-set", component.UpdateReplace, []string{rollout, "will lose fields", ".args"}, nil, true},
		"an argument that stays":  {debug, "kubectl-set", component.UpdateSSAMerge, []string{noRollout}, []string{"set by"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", strings.Replace(everydayWeb, "web:1", "{{ .Values.image }}", 1))
			s.must(s.upgrade("--set", "image=web:4711"))
			s.editWeb(c.manager, c.edit)
			s.importIt()
			s.component.Values, s.component.Defaults.Update = map[string]any{"image": "web:4711"}, c.policy
			warned := s.planWarnings()
			s.wantSays(warned, c.says...)
			s.wantOmits(warned, c.omits...)
			before := canonical(s.field(releasedWebID, "spec.template"))
			s.mustApply()
			s.compare(c.restarts, before != canonical(s.field(releasedWebID, "spec.template")))
		})
	}
}

func TestWhatHelmHasDeployedIsNoEdit(t *testing.T) {
	t.Parallel()
	for _, policy := range []component.UpdatePolicy{component.UpdateSSAOverride, component.UpdateReplace} {
		t.Run(string(policy), func(t *testing.T) {
			chart := func(image, password string) string {
				return strings.Replace(everydayWeb, "web:1", image, 1) +
					"\n---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {a: " + password + ", b: unchanged-text}}"
			}
			s := newHelmRelease(t, "helm3", strings.Replace(chart("web:1", "first-text"), "{name: B}", "{name: B}, {name: C, value: c}", 1))
			s.must(s.upgrade())
			s.importIt()
			s.component.Defaults.Update = policy
			s.template(chart("web:1", "first-text"))
			s.wantOmits(s.planWarnings(), "set by", "keep values")
			s.mustApply()
			s.compare(false, strings.Contains(canonical(s.field(releasedWebID, "spec.template")), `"C"`))

			s.template(chart("web:2", "second-text"))
			s.wantOmits(s.planWarnings(), editedOutside)
			s.mustApply()

			s.editWeb("helm", func(container map[string]any) { container["image"] = "web:3" })
			s.editAs("helm", "Secret/login", `{"data": {"b": "b3RoZXI="}}`)
			s.wantSays(s.planWarnings(), "2 objects of component NAMESPACE/c were "+editedOutside, "set by helm:", ".image", ".data.b")
			s.mustApply()
		})
	}
}

func TestATakeoverWithAnUpgradeBlamesNobody(t *testing.T) {
	s := newHelmRelease(t, "helm3", everydayWeb)
	s.must(s.upgrade())
	// Helm does not wait, and a takeover also warns of a workload that is not ready.
	s.eventually("the pods run", func() bool { return s.rolledOut(releasedWebID) })
	s.importIt()
	s.template(strings.Replace(everydayWeb, `image: "web:1"`, `image: "web:2", imagePullPolicy: Always`, 1))
	s.compare(1, len(s.mustPlan().Checked.Warnings))
	s.wantSays(s.planWarnings(), "will be taken over", "This workload starts a rolling update")
}
