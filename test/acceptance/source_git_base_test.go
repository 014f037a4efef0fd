package acceptance

import "testing"

// An overlay has its base in a private repository, on a machine without git.
func TestAccGitBase(t *testing.T) {
	repository, url, block := gitRepository(t)
	repository.Commit("app.git", "main", overlay("one"))
	s := newStory(t, "git-base")
	s.dir = s.dir.With("PATH=" + t.TempDir())
	s.option(block)
	s.file("overlay/kustomization.yaml", "resources: ['"+url+"//deploy/live?ref=main']\nnameSuffix: -x\n")
	s.file("main.tf", webComponent(`source = { directory = "./overlay" }`, "allow_remote_bases = true"))
	text := func(want string) {
		t.Helper()
		if got := s.field("ConfigMap/NAMESPACE/my-app-x", "data", "text"); got != want {
			t.Errorf("the text is %v, want %s", got, want)
		}
	}
	s.apply()
	text("one")

	repository.Commit("app.git", "main", overlay("two"))
	s.expectSays(s.plan("-out=saved.tfplan"), `"one" -> "two"`)
	repository.Commit("app.git", "main", overlay("three"))
	s.expectSays(s.terraform(1, "apply", "-no-color", "-input=false", "saved.tfplan"), "artifact")
	text("one")

	s.apply()
	text("three")
	s.destroy()
}

func TestAccOneFile(t *testing.T) {
	s := newStory(t, "one-file")
	s.file("manifests/install.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}")
	s.file("manifests/values.yaml", "replicas: 1")
	s.file("main.tf", webComponent(`source = { directory = "./manifests/install.yaml" }`))
	s.apply()
	s.expectExists("ConfigMap/NAMESPACE/app")
	s.file("manifests/values.yaml", "replicas: 2")
	s.expectEmptyPlan()
	s.destroy()
}
