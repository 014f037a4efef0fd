package engine_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

const (
	editsRemoved = "Manual edits removed"
	hotfixedWeb  = "Deployment.apps/web"
	hotfixedKey  = "Deployment.apps/NAMESPACE/web"
)

// webWithReplicas is [webByHand] with a number of pods.
func webWithReplicas(replicas string) string {
	return strings.Replace(webByHand, "selector:", "replicas: "+replicas+", selector:", 1)
}

// savedText returns what a saved plan says, which has no warnings.
func savedText(p *plan.Plan) string {
	details, _ := p.Preview.Details(false)
	overview, _ := p.Preview.Overview()
	return details + overview
}

func (r *rig) podTemplateOfWeb() string { return canonical(r.field(hotfixedWeb, "spec.template")) }

func TestASavedPlanNamesTheEditsThatItRemoves(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", webWithReplicas("2"))
	s.mustApply()
	r.setByHand("env: [{name: DB_PASSWORD, value: hunter2}, {name: LICENSE, value: golden}]")
	r.edit(hotfixedWeb, `{"spec": {"template": {"spec": {"hostNetwork": true}}}}`)
	r.editAs("kubectl-rollout", hotfixedWeb, restartByHand)
	s.wantNothingToDo()

	private, err := json.Marshal(s.prior.Private)
	s.must(err)
	s.wantSays(string(private), "DB_PASSWORD")
	s.wantOmits(string(private), "hunter2", "golden")

	s.write(webWithReplicas("1"))
	planned := s.mustPlan()
	s.compare(r.place(`Deployment.apps/NAMESPACE/web
  .spec.replicas: 2 -> 1
  .spec.template.spec.containers[web].env[DB_PASSWORD]: (added by kubectl-set) -> (removed)
  .spec.template.spec.containers[web].env[LICENSE]: (added by kubectl-set) -> (removed)
  .spec.template.spec.hostNetwork: (added by kubectl-edit) -> (removed)
Overview: 1 to update
Manual edits removed: Deployment web: env[DB_PASSWORD], env[LICENSE], hostNetwork
Restarts: Deployment web, 1 pod: env[DB_PASSWORD], env[LICENSE], hostNetwork
Other changes: Deployment web: replicas 2 -> 1
`), savedText(planned))
	s.compare("updated (2): .spec.replicas; restarts 1 pod", planned.Preview.Planned.Changes[r.place(hotfixedKey)])
	// Only the warning has the values, from which the user can restore a hotfix.
	s.wantSays(text(planned.Checked.Warnings), "golden")
	s.wantOmits(text(planned.Checked.Warnings), "will restart", "will not restart")

	brief, _ := planned.Preview.BriefDetails()
	s.wantSays(brief, "env[DB_PASSWORD]: (added by", "env[LICENSE]: (added by", "hostNetwork: (added by")

	const (
		env     = "/spec/template/spec/containers/0/env"
		pattern = "Deployment.apps/*/web"
	)
	for name, c := range map[string]struct {
		change      func(*story)
		says, omits []string
	}{
		"a merge keeps all": {
			change: func(s *story) { s.component.Defaults.Update = component.UpdateSSAMerge },
			omits:  []string{"added by", editsRemoved, "Restarts"},
		},
		"ignored fields stay": {
			change: func(s *story) { s.component.IgnoreFields = map[string][]string{pattern: {env}} },
			says:   []string{editsRemoved + ": Deployment web: hostNetwork"},
			omits:  []string{"env["},
		},
		"a copied variable stays": {
			change: func(s *story) {
				s.write(strings.Replace(webWithReplicas("1"), "image:", "env: [{name: LICENSE, value: golden}], image:", 1))
			},
			says: []string{editsRemoved + ": Deployment web: env[DB_PASSWORD], hostNetwork"},
		},
		"a replacement also undoes the restart": {
			change: func(s *story) { s.component.Defaults.Update = component.UpdateReplace },
			says:   []string{"env[LICENSE]: (added by kubectl-set)", "restartedAt: (added by kubectl-rollout)", "Restarts:"},
		},
		"a plan without values has the names": {
			change: func(s *story) { s.component.Hidden.AllValues = true },
			says:   []string{"env[DB_PASSWORD]: (added by kubectl-set) -> (removed)"},
			omits:  []string{"hunter2", "golden"},
		},
		"the names in a sensitive field are hidden": {
			change: func(s *story) { s.component.SensitiveFields = map[string][]string{pattern: {env}} },
			says:   []string{"env[(sensitive)]: (added by kubectl-set)"},
			omits:  []string{"DB_PASSWORD", "LICENSE"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			other := *s
			other.rig = r.in(t)
			c.change(&other)
			said := savedText(other.mustPlan())
			other.wantSays(said, c.says...)
			other.wantOmits(said, c.omits...)
		})
	}

	// With an unknown update policy, any known text could differ from that of the repeated plan.
	undecided, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{UnknownSettings: true})
	s.must(err)
	_, known := undecided.Preview.Details(false)
	s.compare(false, known)
	s.wantOmits(savedText(undecided), "added by", editsRemoved)

	s.mustApply()
	s.wantOmits(r.podTemplateOfWeb(), "DB_PASSWORD", "LICENSE", "hostNetwork")
	s.wantSays(r.podTemplateOfWeb(), "restartedAt")
}

// kubectl edit also becomes the manager of the defaults in what it adds.
func TestACopiedEditLeavesNoDefaultsToRemove(t *testing.T) {
	t.Parallel()
	const containers = `[{"name": "web", "image": "web:1"}, {"name": "proxy", "image": "proxy",
  "ports": [{"containerPort": 80}], "readinessProbe": {"httpGet": {"port": 80}},
  "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}]}]`
	r := newRig(t)
	s := r.story("c", webWithReplicas("0"))
	s.mustApply()
	r.edit(hotfixedWeb, `{"spec": {"template": {"spec": {"containers": `+containers+`}}}}`)

	s.write(webWithReplicas("1"))
	s.wantSays(savedText(s.mustPlan()), editsRemoved+": Deployment web: containers[proxy] Changed:")

	withContainers := func(list string) string {
		return strings.Replace(webWithReplicas("0"), `[{name: web, image: "web:1"}]`, list, 1)
	}
	s.write(withContainers(strings.Replace(containers, `"ports": [{"containerPort": 80}],`, "", 1)))
	s.wantSays(savedText(s.mustPlan()), editsRemoved+": Deployment web: ports[80/TCP] ")

	s.write(withContainers(containers))
	s.wantOmits(savedText(s.mustPlan()), "added by")
	before := r.podTemplateOfWeb()
	s.mustApply()
	s.compare(before, r.podTemplateOfWeb())
}

func TestPlannedEditsAreThoseOfTheLastRefresh(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", webWithReplicas("1"))
	s.mustApply()
	r.setByHand("env: [{name: EARLY, value: a}]")
	s.write(webWithReplicas("2"))

	unrefreshed := s.planWithoutRefresh()
	s.wantOmits(savedText(unrefreshed), "EARLY")
	s.wantSays(text(unrefreshed.Checked.Warnings), "EARLY", "will restart")

	approved := s.mustPlan()
	s.wantSays(savedText(approved), "env[EARLY]")

	// This removes one variable, and adds another.
	r.setByHand("env: [{name: LATE, value: b}]")
	repeated := s.planWithoutRefresh()
	s.compare(savedText(approved), savedText(repeated))
	s.wantSays(text(repeated.Checked.Warnings), "LATE")
	_, err := s.applyApproved(t.Context(), approved)
	s.must(err)
	s.wantNothingToDo()
}

func TestARefreshFindsAddedFieldsWithoutARequest(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", configMap("a"))
	s.mustApply()
	requests := func() int {
		s.refresh() // This one compares the changed object.
		r.wire.clear()
		s.refresh()
		return len(r.wire.all(func(request) bool { return true }))
	}
	usual := requests()

	// The fields of a web console cause no warning, and the time since the last apply grows with each refresh.
	r.editAs("Mozilla", "ConfigMap/a", `{"data": {"added": "1"}}`)
	s.compare(usual, requests())
	s.compare(true, s.prior.Private.HasAddedFields())
	s.compare(true, s.skipsRendering())
}

func TestATakeoverNamesTheEditsThatItRemoves(t *testing.T) {
	web := strings.Replace(webWithReplicas("1"), "selector:", "strategy: {type: Recreate}, selector:", 1)
	s := newHelmRelease(t, "helm3", web)
	s.must(s.upgrade())
	s.setByHand("env: [{name: FEATURE, value: hunter2}]")
	s.importIt()

	planned := s.mustPlan()
	s.wantSays(savedText(planned), "1 to take over", editsRemoved+": Deployment web: env[FEATURE]", "Downtime: Deployment web")
	s.compare("taken over (1); restarts 1 pod", planned.Preview.Planned.Changes[s.place(hotfixedKey)])
	s.wantSays(text(planned.Checked.Warnings), "This workload starts a rolling update")
	s.mustApply()
	s.wantOmits(s.podTemplateOfWeb(), "FEATURE")
}

func TestTheReapplyIntervalRemovesOnlyAnnouncedEdits(t *testing.T) {
	t.Parallel()
	for _, policy := range []component.UpdatePolicy{component.UpdateSSAOverride, component.UpdateReplace} {
		t.Run(string(policy), func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			manifests := webWithReplicas("1") + "\n---\n" + configMap("late") + "\n---\n" + configMap("plain")
			s := r.story("c", manifests)
			s.component.Defaults.Update = policy
			s.component.Defaults.ReapplyInterval = 24 * time.Hour
			s.mustApply()
			r.setByHand("env: [{name: FEATURE, value: x}]")

			withAnother := manifests + "\n---\n" + configMap("another")
			s.write(withAnother)
			s.compare("1 to create", s.mustPlan().Preview.Planned.Summary)

			// The interval has passed, but only an argument changes. The plan lists no object.
			s.write(manifests)
			s.component.Defaults.ReapplyInterval = time.Nanosecond
			s.wantNothingToDo()
			s.mustApply()
			s.wantSays(r.podTemplateOfWeb(), "FEATURE")

			s.write(withAnother)
			approved := s.mustPlan()
			s.wantSays(savedText(approved), "Overview: 1 to create, 1 to run again",
				editsRemoved+": Deployment web: env[FEATURE]", "Restarts: Deployment web, 1 pod: env[FEATURE]")
			s.wantSays(approved.Preview.Planned.Changes[r.place(hotfixedKey)], "applied again (", "; restarts 1 pod")

			r.edit("ConfigMap/late", `{"data": {"added": "after the plan"}}`)
			_, err := s.applyApproved(t.Context(), approved)
			s.must(err)
			s.wantOmits(r.podTemplateOfWeb(), "FEATURE")
			r.wantFields(map[string]any{"ConfigMap/late data.added": "after the plan"})
			s.wantNothingToDo()
		})
	}
}

func TestTheReapplyIntervalNeitherRecreatesNorDestroys(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	manifests := annotatedMap("recreated", "terraform-provider-component/update-policy: recreate", "v") + dbWith(deletesScaled)
	s := r.story("c", manifests)
	s.component.Defaults.ReapplyInterval = time.Nanosecond
	s.mustApply()
	r.edit("ConfigMap/recreated", `{"data": {"added": "1"}}`)
	// The manifest has no replicas, so a write would bring back the default of one.
	r.edit(dbSet, `{"spec": {"replicas": 2}}`)
	r.awaitReplicas(2)

	s.write(manifests + "\n---\n" + configMap("another"))
	planned := s.mustPlan()
	s.compare("Overview: 1 to create\nNew: ConfigMap another\n", savedText(planned))
	s.compare(decide.Keep, actions(planned)[r.place("StatefulSet.apps/NAMESPACE/db")])
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/recreated data.added": "1", dbSet + " spec.replicas": int64(2)})

	// As drift, the edit is removed. The plan names it and the data, and the warning stays.
	s.component.Reconcile = component.ReconcileExact
	planned = s.mustPlan()
	s.wantSays(savedText(planned), "Data deleted: PersistentVolumeClaim data-db-1", editsRemoved+": StatefulSet db: replicas")
	s.wantOmits(savedText(planned), "ConfigMap")
	s.wantSays(text(planned.Checked.Warnings), "will be deleted with its data")
}

// Without the key of its digests, the apply writes every object.
func TestALostRecordRemovesOnlyAnnouncedEdits(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", configMap("a"))
	s.component.Defaults.ReapplyInterval = 24 * time.Hour
	s.mustApply()
	r.edit("ConfigMap/a", `{"data": {"added": "1"}}`)
	r.remove("Secret/component.c")

	s.wantSays(savedText(s.mustPlan()), editsRemoved+": ConfigMap a: data.added")
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/a data.added": nil})
}

func TestALostRecordScalesNoStatefulSetDown(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", dbWith(deletesScaled))
	s.mustApply()
	// The manifest has no replicas, so a write would bring back the default of one.
	r.edit(dbSet, `{"spec": {"replicas": 2}}`)
	r.awaitReplicas(2)
	r.remove("Secret/component.c")

	s.mustApply()
	r.wantFields(map[string]any{dbSet + " spec.replicas": int64(2)})
}

func TestAVariableThatMayStayTheSameLeavesRemovedEditsOpen(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", withReconcilePolicy("on-object-or-component-change", configMap("x")))
	s.component.PostBuild = &component.PostBuild{Substitute: map[string]string{"host": "a"}}
	s.component.Inputs = map[string]any{"post_build": map[string]any{"substitute": map[string]any{"host": "a"}}}
	s.mustApply()
	s.edit("ConfigMap/x", `{"data": {"hotfix": "on"}}`)

	s.component.PostBuild = &component.PostBuild{}
	s.component.Inputs = nil
	s.component.Unresolved = []string{"host"}
	details, known := s.mustPlan().Preview.Details(false)

	s.wantSays(details, ".data.hotfix: (added by kubectl-edit) -> (removed)")
	s.compare(false, known)
}
