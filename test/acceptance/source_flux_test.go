package acceptance

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/flux"
)

// greetingOf is a folder deploy whose ConfigMap greeting says a text.
func greetingOf(text string) map[string]string {
	return map[string]string{"deploy/greeting.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: greeting}\ndata: {text: " + text + "}\n"}
}

// A GitRepository of Flux comes after the first plan, and moves between plans and applies. Its archives are where
// only the cluster reaches them.
func TestAccFluxSource(t *testing.T) {
	s := newStory(t, "flux")
	s.makeNamespace()
	controller := flux.Start(t, s.cluster.Dynamic)
	base, err := controller.Service(s.ctx, s.namespace)
	if err != nil {
		t.Fatal(err)
	}
	// The provider first tries the name of the Service itself. With a proxy, it asks no resolver for that name.
	nowhere := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(nowhere.Close)
	s.dir = s.dir.With("HTTP_PROXY="+nowhere.URL, "NO_PROXY=", "no_proxy=")
	publish := func(revision, text string) {
		t.Helper()
		if err := controller.Ready(s.ctx, "GitRepository", s.namespace, "app", controller.Publish(base, revision, greetingOf(text))); err != nil {
			t.Fatal(err)
		}
	}
	greets := func(want string) {
		t.Helper()
		if got := s.field("ConfigMap/NAMESPACE/greeting", "data", "text"); got != want {
			t.Errorf("the text is %v, want %s", got, want)
		}
	}
	s.file("main.tf", webComponent(`source = { flux = { kind = "GitRepository", name = "app" } }`, `path = "deploy"`))
	s.expectSays(warnings(s.plan()), "objects of component NAMESPACE/web are not known yet",
		"GitRepository.source.toolkit.fluxcd.io/NAMESPACE/app, referenced by source.flux, does not exist")
	if err := controller.Failing(s.ctx, "GitRepository", s.namespace, "app", "failed to checkout: authentication required"); err != nil {
		t.Fatal(err)
	}
	s.golden("flux-not-ready", warnings(s.plan()))

	s.onOneMachine() // Flux does not keep a planned revision, but the cache does.
	publish("main@sha1:1", "one")
	*s.last = lastPlan{} // the source was not there yet
	s.apply()
	greets("one")
	publish("main@sha1:2", "two")
	s.expectSays(s.plan("-out=saved.tfplan"), `"one" -> "two"`, `"main@sha1:1" -> "main@sha1:2"`)
	publish("main@sha1:3", "three")
	s.terraform(0, "apply", "-no-color", "-input=false", "saved.tfplan")
	greets("two")
	s.expectSays(s.apply(), `"two" -> "three"`)
	greets("three")

	// One that fails keeps its files, also for a machine that never had them.
	if err := controller.Failing(s.ctx, "GitRepository", s.namespace, "app", "the branch is gone"); err != nil {
		t.Fatal(err)
	}
	s.dir = s.dir.With("XDG_CACHE_HOME=" + t.TempDir())
	s.expectSays(s.terraform(nothingToDo, "plan", "-no-color", "-input=false", "-detailed-exitcode"), "the branch is gone",
		"The plan still uses revision main@sha1:3")
	s.destroy()
}
