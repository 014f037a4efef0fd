package acceptance

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

// gitRepository is the URL of app.git, and a block of the provider that opens it.
func gitRepository(t *testing.T) (repository *gitserver.Server, url, block string) {
	t.Helper()
	repository = gitserver.New(t)
	server := httptest.NewServer(gitserver.WithPassword("me", repositoryPassword, repository))
	t.Cleanup(server.Close)
	return repository, server.URL + "/app.git", registryBlock(server.URL, `username = "me"`, fmt.Sprintf("password = %q", repositoryPassword))
}

// overlay is a kustomization with a base beside it.
func overlay(text string) map[string]string {
	return map[string]string{
		"deploy/base/kustomization.yaml": "resources: [app.yaml]\n",
		"deploy/base/app.yaml":           "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app}\ndata: {text: " + text + "}\n",
		"deploy/live/kustomization.yaml": "resources: [../base]\nnamePrefix: my-\n",
		"README.md":                      "An app.\n",
	}
}

// A kustomization of a repository at a tag, on a machine without git.
func TestAccGitTag(t *testing.T) {
	repository, url, block := gitRepository(t)
	repository.Tag("app.git", "v1.0.0", repository.Commit("app.git", "main", overlay("one")))
	repository.Tag("app.git", "v1.1.0", repository.Commit("app.git", "main", overlay("two")))
	s := newStory(t, "git-tag")
	s.dir = s.dir.With("PATH=" + t.TempDir())
	s.file("main.tf", webComponent(fmt.Sprintf(`source = { git = { url = %q, tag = "v1.0.0" } }`, url), `path = "deploy/live"`))
	said := s.refused()
	s.expectSays(said, "Tag v1.0.0 of "+url, "401 Unauthorized", "Set username and password")
	s.option(block)
	s.traced()
	// What is known at apply only is no obstacle.
	s.replace("main.tf", `"v1.0.0"`, "terraform_data.tag.output")
	s.file("tag.tf", "resource \"terraform_data\" \"tag\" {\n  input = \"v1.0.0\"\n}\n")
	said += s.apply()
	if got := s.field("ConfigMap/NAMESPACE/my-app", "data", "text"); got != "one" {
		t.Errorf("the text is %v", got)
	}
	s.replace("main.tf", "terraform_data.tag.output", `"v1.1.0"`)
	upgrade := s.plan()
	s.expectSays(upgrade, `"one" -> "two"`, "0 to add, 1 to change, 0 to destroy")
	said += upgrade + s.apply()
	s.replace("main.tf", "v1.1.0", "v9")
	s.golden("git-unknown-tag", strings.ReplaceAll(problems(s.refused()), strings.TrimSuffix(url, "/app.git"), "http://127.0.0.1:12345"))
	s.expectNoLeak("what it says", said, repositoryPassword)
	s.expectNoLeak("the log", s.logOf(), repositoryPassword)
	s.expectNoLeak("the record", s.recordText("web"), repositoryPassword)
	s.replace("main.tf", "v9", "v1.1.0")

	// An import has the repository again.
	s.removeFile("terraform.tfstate")
	s.removeFile("tag.tf")
	s.terraform(0, "import", "-no-color", "-input=false", "component.web", s.place("NAMESPACE/web"))
	s.expectEmptyPlan()
	s.destroy()
}

// What is pushed between two plans is in the second one; an apply uses what its own plan has shown.
func TestAccGitBranch(t *testing.T) {
	repository, url, block := gitRepository(t)
	repository.Commit("app.git", "main", overlay("one"))
	s := newStory(t, "git-branch")
	s.option(block)
	s.file("main.tf", webComponent(fmt.Sprintf(`source = { git = { url = %q, branch = "main" } }`, url), `path = "deploy/live"`))
	s.expectSays(s.apply(), "is not pinned", "branch main of "+url+" currently resolves to main@sha1:")
	text := func(want string) {
		t.Helper()
		if got := s.field("ConfigMap/NAMESPACE/my-app", "data", "text"); got != want {
			t.Errorf("the text is %v, want %s", got, want)
		}
	}
	text("one")

	second := repository.Commit("app.git", "main", overlay("two"))
	s.expectSays(s.plan("-out=saved.tfplan"), `"one" -> "two"`, "main@sha1:"+second)
	repository.Commit("app.git", "main", overlay("three"))
	s.terraform(0, "apply", "-no-color", "-input=false", "saved.tfplan")
	text("two")

	s.expectSays(s.plan(), `"two" -> "three"`)
	s.apply()
	text("three")
	s.destroy()
}

// A component uses a part of a repository. A commit elsewhere runs no hook, and keeps the passwords.
func TestAccMonorepo(t *testing.T) {
	const accent = "cafe\u0301"
	files := map[string]string{
		"deploy/kustomization.yaml": "helmCharts: [{name: app, releaseName: web}]",
		"deploy/charts/app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0, dependencies: [{name: lib, version: 1.x, " +
			"repository: 'file://../../../lib'}]}",
		"deploy/charts/app/templates/hook.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: hook, annotations: {helm.sh/hook: " +
			"'pre-install,pre-upgrade'}}}",
		"deploy/charts/app/templates/key.yaml": "{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {key: '{{ randAlpha 20 }}'}}",
		"lib/Chart.yaml":                       "{apiVersion: v2, name: lib, version: 1.0.0}",
		"lib/templates/lib.yaml":               "{apiVersion: v1, kind: ConfigMap, metadata: {name: lib}, data: {text: " + accent + "}}",
		"image/app":                            "link:/opt/app/current",
	}
	repository, url, block := gitRepository(t)
	repository.Commit("app.git", "main", files)
	s := newStory(t, "monorepo")
	s.option(block)
	s.file("main.tf", webComponent(fmt.Sprintf(`source = { git = { url = %q, branch = "main" } }`, url), `path = "deploy"`,
		"dependency_update = true"))
	s.apply()
	if got := s.field("ConfigMap/NAMESPACE/lib", "data", "text"); got != accent {
		t.Errorf("the text is %+q", got)
	}
	files["README.md"] = "An app."
	repository.Commit("app.git", "main", files)
	s.expectEmptyPlan()
}
