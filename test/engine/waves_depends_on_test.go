package engine_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/replacements"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// dependent adds the annotation depends-on to a manifest that has a name and no annotations.
func dependent(manifest string, needed ...string) string {
	if len(needed) == 0 {
		return manifest
	}
	return strings.Replace(manifest, "name: ",
		fmt.Sprintf("annotations: {config.kubernetes.io/depends-on: %q}, name: ", strings.Join(needed, ", ")), 1)
}

// The objects of a component are created in an order that respects all of their dependencies, and
// deleted in the reverse order.
func TestObjectsDependOnObjects(t *testing.T) {
	testneed.In(t, testneed.Races)
	t.Parallel()
	r := newRig(t)
	kinds := []struct{ group, kind, plural, manifest string }{
		{"", "ConfigMap", "configmaps", "{apiVersion: v1, kind: ConfigMap, metadata: {name: NAME}}"},
		{"", "Secret", "secrets", "{apiVersion: v1, kind: Secret, metadata: {name: NAME}}"},
		{"", "ServiceAccount", "serviceaccounts", "{apiVersion: v1, kind: ServiceAccount, metadata: {name: NAME}}"},
		{"", "Service", "services", "{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {ports: [{port: 80}]}}"},
		{
			"rbac.authorization.k8s.io", "Role", "roles.rbac.authorization.k8s.io",
			"{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: NAME}, rules: []}",
		},
		{"apps", "Deployment", "deployments.apps",
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {selector: {matchLabels: {a: NAME}},
			template: {metadata: {labels: {a: NAME}}, spec: {containers: [{name: c, image: registry.example/app:1}]}}}}`},
	}
	const objects = 30
	var manifests, references, names []string
	type edge struct{ needed, by string }
	var edges []edge
	for i := range objects {
		kind := kinds[rand.IntN(len(kinds))]
		name := fmt.Sprintf("x%02d", objects-i)
		var needed []string
		for j := range references {
			if rand.IntN(8) == 0 {
				needed = append(needed, references[j])
				edges = append(edges, edge{names[j], kind.plural + "/" + name})
			}
		}
		manifests = append(manifests, dependent(strings.ReplaceAll(kind.manifest, "NAME", name), needed...))
		references = append(references, fmt.Sprintf("%s/namespaces/%s/%s/%s", kind.group, r.namespace, kind.kind, name))
		names = append(names, kind.plural+"/"+name)
	}
	s := r.story("c", strings.Join(manifests, "\n---\n"))
	// order returns the objects in the order of the writes that are answered with a code.
	order := func(audit *testcluster.Audit, verb string, code int) map[string]int {
		at := map[string]int{}
		for i, write := range audit.Writes(t, func(w testcluster.Write) bool {
			return w.Namespace == r.namespace && !w.DryRun && w.Code == code && (verb == "" || w.Verb == verb) &&
				slices.Contains(names, w.Resource+"/"+w.Name)
		}) {
			at[write.Resource+"/"+write.Name] = i
		}
		if len(at) != objects {
			t.Fatalf("the audit log has %d of %d objects: %v", len(at), objects, at)
		}
		return at
	}

	audit := testcluster.OpenAudit(t, s.kubeconfigFile())
	s.mustApply()
	created := order(audit, "", 201)
	for _, e := range edges {
		if created[e.needed] > created[e.by] {
			t.Errorf("%s was created after %s, which depends on it", e.needed, e.by)
		}
	}
	audit = testcluster.OpenAudit(t, s.kubeconfigFile())
	s.mustDestroy()
	deleted := order(audit, "delete", 200)
	for _, e := range edges {
		if deleted[e.needed] < deleted[e.by] {
			t.Errorf("%s was deleted before %s, which depends on it", e.needed, e.by)
		}
	}
	if t.Failed() {
		t.Logf("the manifests are:\n%s", strings.Join(manifests, "\n---\n"))
	}
}

func TestAnObjectWaitsForThoseItDependsOn(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const pod = "{apiVersion: v1, kind: Pod, metadata: {name: NAME, annotations: {cluster.test/fail: not-ready}}, " +
		"spec: {containers: [{name: x, image: registry.example/app:1}]}}"
	r.create(strings.Replace(pod, "NAME", "theirs", 1))
	s := r.story("c", strings.Join([]string{
		strings.Replace(pod, "NAME", "ours", 1), configMap("free"),
		dependent(configMap("first"), "/namespaces/NAMESPACE/Pod/ours"), dependent(configMap("second"), "/namespaces/NAMESPACE/Pod/theirs"),
	}, "\n---\n"))
	s.component.ReadyTimeout = 2 * time.Second
	_, err := s.apply()
	r.wantError(err, "Pod/NAMESPACE/theirs", "not ready")
	r.mustLive("ConfigMap/free")
	for _, id := range []string{"ConfigMap/first", "ConfigMap/second"} {
		if r.live(id) != nil {
			t.Errorf("%s did not wait", id)
		}
	}

	// Without the first dependency, only the object of somebody else is waited for.
	s.write(dependent(configMap("second"), "/namespaces/NAMESPACE/Pod/theirs"))
	s.component.ReadyTimeout = patience
	done := make(chan error)
	go func() {
		_, err := s.apply()
		done <- err
	}()
	r.eventually("the apply waits", func() bool { return r.header("c").Phase == "Processing" })
	r.edit("Pod/theirs", `{"metadata": {"annotations": {"cluster.test/fail": null}}}`)
	r.must(<-done)
	s.wantNothingToDo()
	s.mustDestroy()
	r.mustLive("Pod/theirs")
}

func TestInvalidDependsOn(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	for name, c := range map[string]struct {
		manifests []string
		says      []string
	}{
		"a cycle": {
			[]string{dependent(configMap("a"), "/namespaces/NAMESPACE/ConfigMap/b"), dependent(configMap("b"),
				"/namespaces/NAMESPACE/ConfigMap/a")},
			[]string{"Objects depend on each other", "ConfigMap/NAMESPACE/a -> ConfigMap/NAMESPACE/b -> ConfigMap/NAMESPACE/a"},
		},
		"an object that does not exist, and a kind": {
			[]string{dependent(configMap("a"), "/namespaces/NAMESPACE/ConfigMap/b", "example.org/Widget/w")},
			[]string{"ConfigMap/NAMESPACE/a", "ConfigMap/NAMESPACE/b, which exists neither", "Widget.example.org/w, which exists neither"},
		},
		"another format": {
			[]string{dependent(configMap("a"), "ConfigMap/b")},
			[]string{"ConfigMap/NAMESPACE/a", "config.kubernetes.io/depends-on", "expected 3 or 5 fields",
				"KIND/NAME for an object without a namespace"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			part := r.in(t)
			_, err := part.story("c", strings.Join(c.manifests, "\n---\n")).apply()
			part.wantError(err, c.says...)
		})
	}
}

func TestTheRunMayCreateADependency(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", dependent(configMap("a"), "/namespaces/NAMESPACE/ConfigMap/b"))
	s.wantSays(s.planWarnings(), "could not be checked", "ConfigMap/NAMESPACE/a: it depends on ConfigMap/NAMESPACE/b, which exists neither")
	approved := s.mustPlan().Preview.Planned.Objects
	r.story("other", configMap("b")).mustApply()
	if _, err := s.execute(t.Context(), approved); err != nil {
		t.Fatal(err)
	}
	s.wantNothingToDo()
}

// taintedPlan plans the create that follows the taint of the story's resource.
func (s *story) taintedPlan() (*plan.Plan, error) {
	return s.engine.Plan(s.Context(), s.component, nil, plan.Options{
		IsReplaced:            func(owner string) bool { return owner == s.prior.Private.Owner },
		DispositionOfExisting: func(string) replacements.Disposition { return replacements.Replaced },
	})
}

func TestAReplacementNeedsItsDependenciesAtPlan(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", configMap("a"))
	s.mustApply()
	s.write(dependent(configMap("a"), "/namespaces/NAMESPACE/ConfigMap/b"))
	const absent, addDependsOn = "ConfigMap/NAMESPACE/b, which exists neither", "Add the resource that creates it"

	_, err := s.engine.Plan(t.Context(), s.component, nil, plan.Options{Replaces: &s.prior.Private})
	s.wantError(err, absent, "Create the object first")
	s.wantOmits(full(err), addDependsOn, "untaint")

	_, err = s.taintedPlan()
	s.wantError(err, absent, "Create the object first", "terraform untaint component.NAME")
	s.wantOmits(full(err), addDependsOn)

	// After untaint, the plan is an update.
	s.wantSays(s.planWarnings(), absent)

	s.create(configMap("b"))
	_, err = s.taintedPlan()
	s.must(err)
}

func TestAResumedInstallationOnlyWarnsOfAnAbsentDependency(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", configMap("a")+withFailingPods(hookJob("fails", "pre-install", "")))
	_, err := s.apply()
	s.wantError(err, "Job.batch/NAMESPACE/fails")
	s.write(dependent(configMap("a"), "/namespaces/NAMESPACE/ConfigMap/b"))
	wantWarning := func() {
		t.Helper()
		planned, err := s.taintedPlan()
		s.must(err)
		s.wantSays(text(planned.Checked.Warnings), "ConfigMap/NAMESPACE/b, which exists neither")
	}

	wantWarning()
	s.remove("Secret/component.c")
	wantWarning()
}
