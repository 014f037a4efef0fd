package desired

import (
	"slices"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhoseReplicasAnAutoscalerOwns(t *testing.T) {
	const (
		web     = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}"
		rollout = "{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: web}, spec: {replicas: 2}}"
		toWeb   = "apiVersion: apps/v1, kind: Deployment, name: web"
	)
	hpa := func(metadata, target string) string {
		return "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h, " + metadata + "}, spec: {scaleTargetRef: {" + target + "}}}"
	}
	keda := func(target string) string {
		return "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: k}, spec: {scaleTargetRef: {" + target + "}}}"
	}
	for name, c := range map[string]struct {
		workload, autoscaler string
		want                 bool
	}{
		"the target of an HPA":            {web, hpa("", toWeb), true},
		"KEDA means a Deployment":         {web, keda("name: web"), true},
		"KEDA names another kind":         {web, keda("kind: StatefulSet, name: web"), false},
		"a custom resource":               {rollout, hpa("", "apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: web"), true},
		"another name":                    {web, keda("name: worker"), false},
		"another group":                   {web, hpa("", "apiVersion: example.org/v1, kind: Deployment, name: web"), false},
		"another namespace":               {web, hpa("namespace: other", toWeb), false},
		"an autoscaler that must be gone": {web, hpa("annotations: {terraform-provider-component/reconcile-policy: absent}", toWeb), false},
		"an autoscaler that is purged":    {web, hpa("annotations: {terraform-provider-component/purge-order: '0'}", toWeb), false},
		"an autoscaler of somebody else":  {web, hpa("annotations: {terraform-provider-component/reconcile-policy: never}", toWeb), false},
		"no replicas": {
			"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 0}}", hpa("", toWeb), false,
		},
		"a patch": {
			"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {terraform-provider-component/update-policy: patch}}, " +
				"spec: {replicas: 2}}", hpa("", toWeb), false,
		},
	} {
		wants := build(t, component.Content{}, c.workload+"\n---\n"+c.autoscaler).Rendered.Wants
		want := wants[slices.IndexFunc(wants, func(want *component.Want) bool { return want.ID.Name == "web" })]
		if want.Autoscaled != c.want || slices.Contains(want.Ignored, object.Replicas) != c.want {
			t.Errorf("%s: autoscaled is %t, and %v are ignored", name, want.Autoscaled, want.Ignored)
		}
	}
}

// The text of a workload says whether its replicas are ignored, so the plan must not guess that.
func TestUnknownVariablesOfAutoscalers(t *testing.T) {
	for name, c := range map[string]struct {
		replicas, target, most string
		unknown                bool
	}{
		"the replicas may be zero":       {"${V}", "web", "9", true},
		"the target may be the workload": {"2", "${V}", "9", true},
		"the limit does not matter":      {"2", "web", "${V}", false},
	} {
		set := build(t, component.Content{PostBuild: &component.PostBuild{}, Unresolved: []string{"V"}},
			"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: '"+c.replicas+"'}}\n---\n"+
				"{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: k}, "+
				"spec: {maxReplicaCount: '"+c.most+"', scaleTargetRef: {name: '"+c.target+"'}}}")
		if got := set.IsUnresolved("Deployment.apps/app/web"); got != c.unknown {
			t.Errorf("%s: the workload is unknown: %t", name, got)
		}
	}
}

func TestAStopPausesKEDAInTheWaveOfItsWorkload(t *testing.T) {
	const wave = "terraform-provider-component/apply-order: "
	for name, c := range map[string]struct {
		annotations string
		want        int
	}{
		"a later ScaledObject moves":      {wave + "'5'", 1},
		"an earlier one stays":            {wave + "'0'", 0},
		"it still follows its dependency": {wave + "'5', config.kubernetes.io/depends-on: /namespaces/app/ConfigMap/login", 3},
	} {
		set := build(t, component.Content{},
			"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {"+wave+"'1'}}, spec: {replicas: 2}}\n---\n"+
				"{apiVersion: v1, kind: ConfigMap, metadata: {name: login, annotations: {"+wave+"'3'}}}\n---\n"+
				"{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: k, annotations: {"+c.annotations+"}}, "+
				"spec: {scaleTargetRef: {name: web}}}")
		orders := map[string]int{}
		for _, want := range set.Rendered.Stopped("app", false).Wants {
			orders[want.ID.Name] = want.Policies.ApplyOrder
		}
		if orders["k"] != c.want || orders["web"] != 1 {
			t.Errorf("%s: the orders are %v", name, orders)
		}
	}
}

func TestWhichRenderedAutoscalersChangeADigest(t *testing.T) {
	const (
		hpa   = "HorizontalPodAutoscaler.autoscaling/app/web"
		toWeb = "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}"
	)
	for name, c := range map[string]struct {
		autoscaler string
		hook       *object.Hook
		want       bool
	}{
		"an HPA and its Deployment":       {hpa, nil, true},
		"the workload is a hook":          {hpa, &object.Hook{}, false},
		"another kind names the workload": {"Widget.example.com/app/w", nil, false},
	} {
		workload := wantWith(aDeployment, "spec: {replicas: 2}")
		workload.Hook = c.hook
		cached := renderedWith(workload, wantWith(c.autoscaler, toWeb))
		if got := cached.WithAutoscalers("app").Wants[0]; (got.Digest != workload.Digest) != c.want || cached.Wants[0] != workload {
			t.Errorf("%s: it ignores %q", name, got.Ignored)
		}
	}
}
