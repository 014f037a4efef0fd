package acceptance

import (
	"strings"
	"testing"
)

func TestAccComponentExpiredLogin(t *testing.T) {
	s := newStory(t, "login")
	s.file("manifests/app.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n")
	s.component()
	s.apply()
	s.file("provider.tf", strings.NewReplacer("# more", `on_unreachable = "forget"`, `config_path = "CONFIG"`, `host = "https://127.0.0.1:1"
    exec {
      api_version = "client.authentication.k8s.io/v1"
      command     = "sh"
      args        = ["-c", "echo The session has expired. >&2; exit 1"]
    }`).Replace(providerWith))
	said := s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve", "-refresh=false")
	s.expectSays(said, "The login to the cluster failed", "The session has expired.")
	s.expectState(state{Status: "Ready"})
}
