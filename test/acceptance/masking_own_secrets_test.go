package acceptance

import (
	"strings"
	"testing"
)

// What looks like a secret in a Secret is hidden in the objects beside it, and the words around it are not.
func TestAccOwnSecretsAreHidden(t *testing.T) {
	s := newStory(t, "own")
	s.files(repeatedPasswords)
	s.component()
	quiet := func(text string, says ...string) {
		t.Helper()
		s.expectSays(text, says...)
		if strings.Contains(text, "hunter2") {
			t.Errorf("a secret is printed:\n%s", text)
		}
	}
	quiet(s.report(0), `.data.user: "orders"`, ".data.url: ")
	quiet(s.apply())

	s.replace("manifests/app.yaml", "shop migrate", "shop drop-tables")
	quiet(s.apply(), ".data.start.sh: - shop migrate + shop drop-tables")

	s.set("ConfigMap/NAMESPACE/settings", "component", "data", "user")
	quiet(s.plan(), "1 object of component", `"component" -> "orders"`)

	// Only the refresh knows the token in the former document.
	s.replace("manifests/app.yaml", "password: hunter2-one", "password: hunter2-two")
	s.replace("manifests/app.yaml", "login hunter2-one", "login hunter2-two")
	s.replace("manifests/app.yaml", "orders:hunter2-one", "orders:hunter2-two")
	s.replace("manifests/app.yaml", `\ntoken: hunter2-inner`, "")
	s.replace("manifests/app.yaml", `header: "Bearer hunter2-inner"`, "level: debug")
	quiet(s.report(0), "debug", ".data.header", ".data.url")
	quiet(s.plan("-out=saved.tfplan"), `"debug"`, ".data.header: (hidden text) -> (removed)", ".data.url: changes, but the text is hidden")
	quiet(s.terraform(0, "apply", "-no-color", "-input=false", "saved.tfplan"))
	s.expectEmptyPlan()

	// The password leaves the Secret, and moves to another field.
	s.replace("manifests/app.yaml", "  password: hunter2-two\n", "")
	s.replace("manifests/app.yaml", "login hunter2-two", "login")
	s.replace("manifests/app.yaml", `url: "postgres://orders:hunter2-two@db"`, "login: hunter2-two")
	quiet(s.plan("-refresh=false"), ".data.login: (none) -> ", ".data.url: (hidden text) -> (removed)")
	quiet(s.report(0, "-refresh=false"), ".data.url")
}
