package desired

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestWhichObjectsDependOnAnUnknownVariable(t *testing.T) {
	const scaled = `
{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: k}, spec: {scaleTargetRef: {name: '%s'}}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: free}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2}}`
	const plain = "{apiVersion: v1, kind: ConfigMap, metadata: {name: plain}}\n---\n"
	for name, c := range map[string]struct{ manifests, want string }{
		"one of two has it":             {plain + "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: 'x${V}'}}", aConfigMap},
		"the target of an autoscaler":   {fmt.Sprintf(scaled, "${V}"), aDeployment + " ScaledObject.keda.sh/k"},
		"a known target is not its own": {fmt.Sprintf(scaled, "other"), ""},
	} {
		set := build(t, component.Content{PostBuild: &component.PostBuild{}, Unresolved: []string{"V"}}, c.manifests)
		if got := strings.Join(set.Unresolved(), " "); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestANameWithAnUnknownVariableLeavesTheWholePlanUnknown(t *testing.T) {
	c := chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: 'a-${V}'}}")
	c.PostBuild = &component.PostBuild{}
	c.Unresolved = []string{"V"}
	_, err := offline().Build(t.Context(), Request{Component: c, Inputs: &inputs.Set{Source: c.Source}})
	if _, ok := errors.AsType[*fault.UnresolvedError](err); !ok {
		t.Errorf("got %v", err)
	}
}

func TestWhatBecomesOfEachManifest(t *testing.T) {
	with := func(name, annotations string) string {
		return "\n---\n{apiVersion: apps/v1, kind: Deployment, spec: {replicas: 2}, metadata: {name: " + name + ", annotations: {" + annotations + "}}}"
	}
	const policy = "terraform-provider-component/reconcile-policy: "
	c := chartWith(with("web", "delete-policy: orphan") + with("awaited", policy+"never") + with("unwanted", policy+"absent"))
	c.Stopped = true
	set := mustBuild(t, c)

	var got []string
	for _, want := range slices.Concat(set.Running.Wants, set.Rendered.Wants, set.Rendered.Awaited, set.Rendered.Unwanted) {
		got = append(got, fmt.Sprint(want.ID.Name, " ", jsonvalue.At(want.Object.Object, "spec", "replicas")))
	}
	if diff := cmp.Diff([]string{"web 2", "web 0", "awaited 2", "unwanted 2"}, got); diff != "" {
		t.Error(diff)
	}
	if notes := set.Rendered.Notes; len(notes) != 1 || !strings.HasPrefix(notes[0], aDeployment+": the annotation delete-policy has no effect") {
		t.Errorf("got the notes %q", notes)
	}
	if revision := set.Rendered.Artifact.Revision; revision != "1.0.0" {
		t.Errorf("got the revision %q", revision)
	}
}

func TestAHookThatIsSkippedDependsOnNothing(t *testing.T) {
	for name, text := range map[string]string{"an unknown variable": "${V}", "an export": "${IP}"} {
		c := chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: x}}\n---\n" +
			"{apiVersion: v1, kind: ConfigMap, metadata: {name: hook, annotations: {helm.sh/hook: post-upgrade}}, data: {a: 'x" + text + "'}}")
		c.Export = map[string]component.Export{"IP": {Object: aConfigMap, Field: "/data/a"}}
		c.PostBuild = &component.PostBuild{}
		c.Unresolved = []string{"V"}
		for _, skips := range []bool{false, true} {
			req := updateOf(nil)
			req.Prior.Objects = map[string]string{"ConfigMap/app/hook": "{}"}
			req.Component = c
			req.Component.SkipHooks = skips
			req.Release.Installed = true
			if set, err := offline().Build(t.Context(), req); err != nil || set.IsUnresolved("ConfigMap/app/hook") == skips {
				t.Errorf("%s: with skip_hooks = %t, %q are unknown: %v", name, skips, set.Unresolved(), err)
			}
		}
	}
}
