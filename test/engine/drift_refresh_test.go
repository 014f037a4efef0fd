package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// What somebody changes between plan and apply in an object that the apply
// does not write stays drift.
func TestDriftBetweenPlanAndApplyIsNotForgotten(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", twoMaps).withinReapplyInterval()
	s.mustApply()
	s.write(strings.Replace(twoMaps, `"1"`, `"2"`, 1))
	approved := s.mustPlan().Preview.Planned.Objects
	r.edit("ConfigMap/two", `{"data": {"k": "by hand"}}`)
	if _, err := s.execute(t.Context(), approved); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{`.data.k: "1" -> "by hand"`}, s.drift("ConfigMap/NAMESPACE/two")); diff != "" {
		t.Error(diff)
	}
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/one data.k": "2", "ConfigMap/two data.k": "1"})
}

// A plan shows masks in place of some values. What a manifest has in the same words is a
// value like any other.
func TestAValueThatReadsLikeAMaskDrifts(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c",
		`{apiVersion: v1, kind: ConfigMap, metadata: {name: one}, data: {a: "(sensitive, v1)", b: "(ignored once created)", c: "(1.0 KiB, `+
			`sha256:00)"}}`)
	s.mustApply()
	r.edit("ConfigMap/one", `{"data": {"a": "by hand", "b": "by hand", "c": "by hand"}}`)
	if drift := s.drift("ConfigMap/NAMESPACE/one"); len(drift) != 3 {
		t.Errorf("the drift is %q", drift)
	}
	s.mustApply()
	r.wantFields(map[string]any{
		"ConfigMap/one data.a": "(sensitive, v1)", "ConfigMap/one data.b": "(ignored once created)",
		"ConfigMap/one data.c": "(1.0 KiB, sha256:00)",
	})
}

// An object that somebody deletes after the plan was approved is created by
// the apply when that sees it, and is missed by the next refresh when not.
func TestAnObjectThatVanishesAfterThePlanIsMissed(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", twoMaps)
	s.mustApply()
	s.write(strings.Replace(twoMaps, `"1"`, `"2"`, 1))
	approved := s.mustPlan().Preview.Planned.Objects
	r.remove("ConfigMap/two")
	s.unannounced = []string{r.place("ConfigMap/NAMESPACE/two")}
	if _, err := s.execute(t.Context(), approved); err != nil {
		t.Fatal(err)
	}
	s.wantNothingToDo()
	r.mustLive("ConfigMap/two")

	s.write(strings.Replace(twoMaps, `"1"`, `"3"`, 1))
	plan, err := r.engine.Plan(t.Context(), s.component, s.prior, plan.Options{Apply: true})
	if err != nil {
		t.Fatal(err)
	}
	r.remove("ConfigMap/two")
	if _, err := s.run(t.Context(), plan, nil); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff("1 to create", s.mustPlan().Preview.Planned.Summary); diff != "" {
		t.Error(diff)
	}
	s.mustApply()
}

// Anything but an answer is an error, never "gone".
func TestARefreshThatCannotLookIsAnError(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", twoMaps)
	s.mustApply()
	r.create(`
{apiVersion: v1, kind: ServiceAccount, metadata: {name: reader}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader}, rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role,
    name: reader}, subjects: [{kind: ServiceAccount, name: reader, namespace: NAMESPACE}]}
`)
	reader := func(config *rest.Config) {
		config.Impersonate.UserName = "system:serviceaccount:" + r.namespace + ":reader"
	}
	clusterID, err := r.engine.Access().Cluster.ID(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	r.eventually("the right is in force", func() bool {
		_, err := record.OpenStore(r.newEngine(engine.Options{}, reader).Access(), r.namespace, "c").Load(t.Context())
		return err == nil
	})
	for name, c := range map[string]struct {
		change func(*rest.Config)
		says   []string
		setsID bool
	}{
		"a server that does not listen": {
			change: func(config *rest.Config) { config.Host = "https://127.0.0.1:1" },
			says:   []string{"The cluster cannot be reached", "Nothing was changed"},
		},
		"credentials that are refused": {
			change: func(config *rest.Config) {
				config.CertData, config.KeyData, config.CertFile, config.KeyFile, config.BearerToken = nil, nil, "", "", "wrong"
			},
			says: []string{"The cluster rejected the credentials"},
		},
		"no right to read the record": {
			change: func(config *rest.Config) { config.Impersonate.UserName = "nobody" },
			setsID: true,
			says:   []string{"Missing permission", "secrets"},
		},
		"no right to read the objects": {
			change: reader,
			setsID: true,
			says:   []string{"Missing permission", "configmaps"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := r.newEngine(engine.Options{}, c.change)
			if c.setsID {
				// Whoever may not read kube-system sets the id.
				e.Access().Cluster.UseID(clusterID)
			}
			start := time.Now()
			found, err := e.Refresh(t.Context(), s.identity(), *s.prior)
			if found != nil && found.Gone {
				t.Error("it counts as gone")
			}
			r := *r
			r.T = t
			r.wantError(err, c.says...)
			if took := time.Since(start); took > 10*time.Second {
				t.Errorf("it took %v to say so", took)
			}
		})
	}
}

func TestRefreshWithoutARecord(t *testing.T) {
	t.Parallel()
	t.Run("objects are there: what private state knows stands in, with a warning, and the next apply mends it", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", twoMaps)
		s.mustApply()
		before := r.versions("ConfigMap/one", "ConfigMap/two")
		r.remove("Secret/component.c")
		found, err := r.engine.Refresh(t.Context(), s.identity(), *s.prior)
		if err != nil {
			t.Fatal(err)
		}
		if found.Gone || len(found.Objects) != 2 ||
			!strings.Contains(text(found.Warnings), "Secret/"+r.namespace+"/component.c does not exist") {
			t.Errorf("got %v, %s", found.Objects, text(found.Warnings))
		}
		if plan := s.mustPlan(); plan.NothingToDo {
			t.Error("the plan is empty although there is no record")
		}
		s.mustApply()
		if s.record() == nil {
			t.Error("there is no record")
		}
		if got := r.versions("ConfigMap/one", "ConfigMap/two"); len(got) != len(before) {
			t.Errorf("got %v", got)
		}
		s.mustDestroy()
	})

	t.Run("objects are there and it is deleted: they go", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", twoMaps)
		s.mustApply()
		r.remove("Secret/component.c")
		s.mustDestroy()
		if r.live("ConfigMap/one") != nil || r.live("ConfigMap/two") != nil {
			t.Error("something is left")
		}
	})

	t.Run("nothing is there: it is gone", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", twoMaps)
		s.mustApply()
		for _, id := range []string{"Secret/component.c", "ConfigMap/one", "ConfigMap/two"} {
			r.remove(id)
		}
		found, err := r.engine.Refresh(t.Context(), s.identity(), *s.prior)
		if err != nil || !found.Gone {
			t.Errorf("got %+v, %v", found, err)
		}
	})

	t.Run("nothing but the record is there: all objects are missed", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", twoMaps)
		s.mustApply()
		r.remove("ConfigMap/one")
		r.remove("ConfigMap/two")
		s.refresh()
		if s.prior == nil || len(s.prior.Objects) > 0 {
			t.Errorf("got %v", s.prior)
		}
		s.mustApply()
	})
}

// kubectl replace and Helm can write a variable twice, which a server-side apply refuses.
func TestAVariableThatIsThereTwiceIsShownTwice(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", `{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {replicas: 1, selector: {matchLabels: {app: d}},
  template: {metadata: {labels: {app: d}}, spec: {containers: [{name: app, image: app, resources: {requests: {cpu: 1000m}},
    env: [{name: A, value: "1"}, {name: B, value: "1"}]}]}}}}`)
	s.mustApply()
	r.edit("Deployment.apps/d",
		`{"spec": {"replicas": 2, "template": {"spec": {"containers": [{"name": "app", "image": "app", "resources": {"requests": {"cpu": "1"}},
		"env": [{"name": "A", "value": "1"}, {"name": "A", "value": "2"}, {"name": "B", "value": "1"}]}]}}}}`)
	if diff := cmp.Diff([]string{
		".spec.replicas: 1 -> 2",
		`.spec.template.spec.containers[0].env: [{"name":"A","value":"1"},{"name":"B","value":"1"}] -> ` +
			`[{"name":"A","value":"1"},{"name":"A","value":"2"},{"name":"B","value":"1"}]`,
	}, s.drift("Deployment.apps/NAMESPACE/d")); diff != "" {
		t.Error(diff)
	}
	s.mustApply()
}

func TestAnEditThatTheManifestCopiesCausesNoApply(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", twoMaps)
	s.mustApply()

	s.edit("ConfigMap/one", `{"data": {"k": "2"}}`)
	copied := strings.Replace(twoMaps, `"1"`, `"2"`, 1)
	s.write(copied)
	s.wantNothingToDo()

	s.write(strings.Replace(copied, `"1"`, `"3"`, 1))
	s.wantSays(s.mustPlan().Preview.Planned.Changes[s.place("ConfigMap/NAMESPACE/one")], "applied again")
	s.mustApply()
}
