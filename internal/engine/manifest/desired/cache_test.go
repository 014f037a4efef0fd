package desired

import (
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// cacheArguments are what the key of a rendering is made from.
type cacheArguments struct {
	files        component.Artifact
	in           sandbox.Input
	component    component.Component
	release      ReleaseState
	readsCluster bool
}

func (a cacheArguments) key() string {
	return renderKey(a.files, a.in, a.component, a.release, a.readsCluster)
}

func TestWhichRenderingsHaveTheSameKey(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*cacheArguments)
		isSame bool
	}{
		"the cluster has a new kind": {func(a *cacheArguments) { a.in.Release.APIVersions = []string{"v1", "a/v1"} }, true},
		"the files are read again":   {func(a *cacheArguments) { a.in.Files.FS = fstest.MapFS{"a": {}} }, true},
		"the source has a pin":       {func(a *cacheArguments) { a.component.Source = source.Files{} }, true},
		"the files differ":           {func(a *cacheArguments) { a.files.Digest = "other" }, false},
		"they are from another URL":  {func(a *cacheArguments) { a.files.URL = "other" }, false},
		"a value differs":            {func(a *cacheArguments) { a.in.Values = map[string]any{"a": 1} }, false},
		"a policy differs":           {func(a *cacheArguments) { a.component.Defaults.Adoption = component.AdoptNever }, false},
		"the cluster is known":       {func(a *cacheArguments) { a.readsCluster = true }, false},
		"no kinds are known":         {func(a *cacheArguments) { a.in.Release.APIVersions = nil }, false},
		"a password is renewed":      {func(a *cacheArguments) { a.release.Renewal = &Renewal{} }, false},
		"its own objects are hidden": {func(a *cacheArguments) { a.release.HideOwnObjects = true }, false},
		"it takes over from Helm":    {func(a *cacheArguments) { a.release.HelmObjects = []object.ID{{}} }, false},
	} {
		var first cacheArguments
		first.in.Release.APIVersions = []string{"v1"}
		second := first
		c.change(&second)
		if isSame := first.key() == second.key(); isSame != c.isSame || second.key() == "" {
			t.Errorf("%s: the keys are %q and %q", name, first.key(), second.key())
		}
	}
}

func TestWhichRenderingTheCacheReturns(t *testing.T) {
	const asked, other = "asked.example/v1", "other.example/v1"
	for name, c := range map[string]struct {
		stored               []string
		component, key, apis string
		isFound              bool
	}{
		"the same key":                {[]string{"a"}, "web", "a", asked, true},
		"that of the former revision": {[]string{"a", "b"}, "web", "a", asked, true},
		"one without a key follows":   {[]string{"a", "b", ""}, "web", "a", asked, true},
		"a kind that nobody asks for": {[]string{"a"}, "web", "a", asked + " " + other, true},
		"two newer ones follow":       {[]string{"a", "b", "c"}, "web", "a", asked, false},
		"another key":                 {[]string{"a"}, "web", "b", asked, false},
		"another component":           {[]string{"a"}, "db", "a", asked, false},
		"no key":                      {[]string{""}, "web", "", asked, false},
		"an asked kind is gone":       {[]string{"a"}, "web", "a", other, false},
	} {
		var cache renderCache
		for _, key := range c.stored {
			rendered := &Rendered{ChartName: key}
			rendered.Asked.Names = []string{asked}
			rendered.Input.Release.APIVersions = []string{asked}
			cache.put("web", key, rendered)
		}
		if got := cache.get(c.component, c.key, strings.Fields(c.apis)); (got != nil) != c.isFound || (got != nil && got.ChartName != c.key) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestWhenACachedRenderingIsCurrent(t *testing.T) {
	with := func(value string) sandbox.Input {
		return sandbox.Input{Input: spec.Input{Lookup: lookupAmong(testinput.Object(aConfigMap, "data: {a: "+value+"}"))}}
	}
	var journal sandbox.Journal
	if _, err := journal.Watch(with("first")).Lookup(queryFor(aConfigMap)); err != nil {
		t.Fatal(err)
	}
	called := Rendered{Trace: Trace{Calls: journal.Calls()}}
	afterApply := ReleaseState{ClusterMayHaveChanged: true}

	for name, c := range map[string]struct {
		cached  Rendered
		release ReleaseState
		now     string
		want    bool
	}{
		"a second plan asks nothing again":        {called, ReleaseState{}, "second", true},
		"an apply has left the answer as it is":   {called, afterApply, "first", true},
		"an apply has changed the answer":         {called, afterApply, "second", false},
		"the apply of a chart without lookups":    {Rendered{forCreate: true}, afterApply, "second", true},
		"a replacement of a chart with lookups":   {Rendered{LookedUp: true}, ReleaseState{Creates: true}, "first", false},
		"one whose lookups go to another cluster": {called, ReleaseState{Creates: true}, "first", false},
	} {
		if got := c.cached.isCurrent(t.Context(), with(c.now), c.release); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestARendererReusesItsResult(t *testing.T) {
	renderer := offline()
	c := chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}")
	first, firstErr := renderer.Render(t.Context(), c, &inputs.Set{Source: c.Source}, ReleaseState{}, nil)
	second, err := renderer.Render(t.Context(), c, &inputs.Set{Source: c.Source}, ReleaseState{ClusterMayHaveChanged: true}, nil)
	if err := errors.Join(firstErr, err); err != nil || first != second {
		t.Errorf("the chart is rendered again: %v", err)
	}
}

func TestARendererRendersAgainIfAnAnswerDiffers(t *testing.T) {
	c := chartWith(`{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {
  found: "{{ empty (lookup "v1" "Secret" "app" "login") }}", served: "{{ .Capabilities.APIVersions.Has "a.example/v1" }}" }}`)
	first := ReleaseState{ClusterMayHaveChanged: true, Capabilities: component.Capabilities{APIVersions: []string{"v1"}}}
	withKind := first
	withKind.Capabilities.APIVersions = []string{"a.example/v1", "v1"}
	for name, row := range map[string]struct {
		release ReleaseState
		ask     lookup.Func
	}{
		"a Secret has appeared": {first, lookupAmong(testinput.Object(aSecret))},
		"a kind has appeared":   {withKind, lookupAmong()},
	} {
		renderer := offline()
		before, firstErr := renderer.Render(t.Context(), c, &inputs.Set{Source: c.Source}, first, lookupAmong())
		after, err := renderer.Render(t.Context(), c, &inputs.Set{Source: c.Source}, row.release, row.ask)
		if err := errors.Join(firstErr, err); err != nil || before.Wants[0].Digest == after.Wants[0].Digest {
			t.Errorf("%s: the object is the same: %v", name, err)
		}
	}
}

func TestWhichDetailsChangeTheInputOfARendering(t *testing.T) {
	inputOf := func(change func(*Request)) sandbox.Input {
		req := Request{Component: chartWith("")}
		req.Inputs = &inputs.Set{Source: req.Component.Source}
		change(&req)
		in, err := offline().InputOf(t.Context(), req)
		if err != nil {
			t.Fatal(err)
		}
		return in
	}
	if in := inputOf(func(r *Request) { r.Release.Generated = component.Generated{} }); in.Generated != nil || in.Fetch != nil {
		t.Errorf("it has the values %#v, and may download: %t", in.Generated, in.Fetch != nil)
	}
	if in := inputOf(func(r *Request) { r.Component.AllowRemoteBases = true }); in.Fetch == nil {
		t.Error("allow_remote_bases allows no download")
	}
}
