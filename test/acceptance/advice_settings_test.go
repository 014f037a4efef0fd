package acceptance

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/getsops/sops/v3/hcvault"
)

// importAsAdvised runs the import command of a message for the resource named web.
func (s *story) importAsAdvised(said string) {
	s.Helper()
	s.terraform(0, strings.Fields(strings.Replace(s.quoted(said, `import \w+\.NAME\s+\S+`), "NAME", "web", 1))...)
}

func TestAccAdvisedKeyService(t *testing.T) {
	s, dataKey := newStory(t, "advice-vault"), strings.Repeat("k", 32)
	vault := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `{"data": {"plaintext": %q}}`, base64Of(dataKey))
	}))
	t.Cleanup(vault.Close)
	s.dir = s.dir.With("VAULT_ADDR="+vault.URL, "VAULT_TOKEN=of-the-test")
	s.sealWith("manifests/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {k: clear-text}}", []byte(dataKey),
		&hcvault.MasterKey{VaultAddress: vault.URL, EnginePath: "transit", KeyName: "web", EncryptedKey: "vault:v1:x"})
	s.component("decryption {}")
	s.component("decryption {", s.advised(s.refused(), "environment"), "}")
	s.apply()
	s.expectPrinted("clear-text", "ConfigMap/NAMESPACE/page", "data", "k")
}

func TestAccAdvisedDigestAndImportOfABlueprint(t *testing.T) {
	s := newStory(t, "advice-digest")
	const byName = "name = component_blueprint.web.name"
	s.files(greeting)
	s.blueprint()
	s.usersOfBlueprint(byName, "a")
	s.terraform(0, approved...)
	s.terraform(0, "state", "rm", "component_blueprint.web")
	s.importAsAdvised(s.refused())

	s.replace("blueprint/greeting.yaml", "hello", "welcome")
	digest := s.quoted(strings.Join(strings.Fields(warnings(s.plan())), " "), `digest = \S+\w`)
	s.usersOfBlueprint(byName+", "+strings.Replace(digest, "NAME", "web", 1), "a")
	s.apply()
	s.expectGreetings("welcome", "a")
}

func TestAccAdvisedAdoptionFromAHelmRelease(t *testing.T) {
	s := newStory(t, "advice-adopt")
	const page = "ConfigMap/NAMESPACE/page"
	s.files(minimalChart)
	s.file("chart/templates/page.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {k: 'of {{ .Release.Name }}'}}")
	s.helmCLI("helm3", "install former ./chart --create-namespace")
	before := s.uids(page)
	s.chart()
	s.chart(s.advised(s.refused(), "adoption_policy"))
	s.apply()
	s.expectSame(before)
	s.expectPrinted("of web", page, "data", "k")
}
