package desired

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

func TestInstallHooks(t *testing.T) {
	for name, c := range map[string]struct {
		installed, recorded, skip bool
		shown, want               string
	}{
		"an unfinished installation runs it":               {want: "active"},
		"it has run":                                       {installed: true, recorded: true, shown: "{}", want: "dormant"},
		"it is new, or Helm has run it under another name": {installed: true, want: "omitted"},
		"a deletion has removed it":                        {installed: true, recorded: true, want: "active"},
		"it is skipped":                                    {skip: true, want: "omitted"},
		"it is skipped after it has run":                   {skip: true, recorded: true, shown: "{}", want: "dormant"},
	} {
		var req Request
		req.Component.SkipHooks = c.skip
		req.Prior = &record.Prior{State: record.State{Objects: map[string]string{"init": c.shown}}, Private: record.Private{Installed: c.installed}}
		if c.recorded {
			req.Prior.Private.Inventory = []record.PrivateItem{{Key: "init"}}
		}
		hook := &component.Want{Key: "init", Hook: &object.Hook{}, Policies: component.Policies{Reconcile: component.ReconcileOnce}}
		got := "omitted"
		for _, want := range (Rendered{Wants: []*component.Want{hook}}).WithHooksFor(req).Wants {
			got = map[bool]string{true: "dormant", false: "active"}[want.IsInactiveHook()]
		}
		if got != c.want || hook.IsInactiveHook() {
			t.Errorf("%s: the hook is %s, want %s and an unchanged original", name, got, c.want)
		}
	}
}

func TestWhichInstallHooksHaveFinished(t *testing.T) {
	survived := func(r *Request, _ *component.Want) {
		r.Prior.Objects = nil
		r.Prior.Private.Survived = true
	}
	for name, c := range map[string]struct {
		id     string
		change func(*Request, *component.Want)
		want   bool
	}{
		"it has run":                     {aJob, func(*Request, *component.Want) {}, true},
		"the component is replaced":      {aJob, func(r *Request, _ *component.Want) { r.Prior = nil }, false},
		"the installation has failed":    {aJob, func(r *Request, _ *component.Want) { r.Prior.Private.Installed = false }, false},
		"it also runs in upgrades":       {aJob, func(_ *Request, w *component.Want) { w.Policies.Reconcile = "" }, false},
		"the data has outlived a Job":    {aJob, survived, true},
		"the data has outlived a Secret": {aSecret, survived, false},
		"that Job is still pending": {aJob, func(r *Request, w *component.Want) {
			survived(r, w)
			r.Prior.Private.PendingHooks = []string{"post-install " + aJob}
		}, false},
		"nothing has outlived a Job": {aJob, func(r *Request, _ *component.Want) { r.Prior.Objects = nil }, false},
	} {
		req := updateOf(nil)
		req.Prior.Objects = map[string]string{c.id: "{}"}
		req.Prior.Private = record.Private{Installed: true, Inventory: []record.PrivateItem{{Key: c.id}}}
		hook := wantWith(c.id)
		hook.Policies.Reconcile = component.ReconcileOnce
		c.change(&req, hook)
		if got := isFinishedInstallHook(hook, req.Baseline); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichInactiveHooksAPlanKeeps(t *testing.T) {
	for name, c := range map[string]struct {
		prior        *record.Prior
		skips        bool
		wants, hooks int
	}{
		"a create":               {nil, false, 2, 1},
		"a create without hooks": {nil, true, 1, 0},
		"an update":              {&record.Prior{}, false, 1, 1},
	} {
		req := updateOf(nil)
		req.Prior = c.prior
		req.Component.SkipHooks = c.skips
		rendered := renderedWith(wantWith(aSecret), changedWant(wantWith(aJob), func(w *component.Want) { w.Hook = &object.Hook{Inactive: true} }))
		rendered.Hooks = []EventHook{{wantWith(aPVC), "pre-delete"}}
		if got := rendered.WithHooksFor(req); len(got.Wants) != c.wants || len(got.Hooks) != c.hooks {
			t.Errorf("%s: got %d objects and %d hooks", name, len(got.Wants), len(got.Hooks))
		}
	}
}

func TestWhichHooksRunWhen(t *testing.T) {
	hook := func(name, events string) string {
		return "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", annotations: {helm.sh/hook: '" + events + "'}}}"
	}
	c := chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: plain}}" +
		hook("a", "post-install") + hook("b", "pre-install") + hook("c", "pre-delete") + hook("d", "post-delete") + hook("e", "test"))
	set := mustBuild(t, c)

	var steps []string
	digests := map[string]string{"pre-deleted/app/f": ""}
	for _, step := range set.Rendered.HookSteps() {
		steps = append(steps, step.InventoryKey())
		digests[step.InventoryKey()] = ""
	}
	for _, other := range set.Rendered.Hooks {
		digests[other.InventoryKey()] = ""
	}
	want := [][]string{
		{"pre-install ConfigMap/app/b", "post-install ConfigMap/app/a"},
		{"post-delete ConfigMap/app/d", "pre-delete ConfigMap/app/c"},
		{"ConfigMap/app/e"},
	}
	got := [][]string{steps, slices.Sorted(maps.Keys(DeleteHookDigests(digests))), {set.Rendered.Tests[0].ID().String()}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestWhichDeleteHooksAreRefused(t *testing.T) {
	for name, c := range map[string]struct{ second, want string }{
		"one for another event":  {"helm.sh/hook: post-delete", ""},
		"one for the same event": {"helm.sh/hook: pre-delete, note: other", "also defined in"},
		"an equal copy":          {"helm.sh/hook: pre-delete", ""},
		"an invalid policy":      {"helm.sh/hook: post-delete, terraform-provider-component/update-policy: no-such", "no-such"},
	} {
		hook := func(annotations string) string {
			return "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {" + annotations + "}}}"
		}
		comp := chartWith(hook("helm.sh/hook: pre-delete") + hook(c.second))
		_, err := offline().Build(t.Context(), Request{Component: comp, Inputs: &inputs.Set{Source: comp.Source}})
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
