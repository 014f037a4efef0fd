package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestAPlanWarnsWhenASecretGetsAnEncryptedFile(t *testing.T) {
	t.Parallel()
	const title = "will contain an encrypted file"
	encrypted := func(data string) string { return "sops_mac=ENC[AES256_GCM,data:" + data + ",type:str]" }
	s := newRig(t).story("c", "")
	generate := func(data, other string) {
		s.component.Source = source.Files{
			"kustomization.yaml": "{resources: [other.yaml], secretGenerator: [{name: login, files: [app.env], options: {disableNameSuffixHash: true}}]}",
			"app.env":            encrypted(data), "other.yaml": configMap(other),
		}
	}
	wantWarning := func() {
		t.Helper()
		said := s.planWarnings()
		s.wantSays(said, title, `Secret/NAMESPACE/login from files["app.env"]`, "add a decryption block")
		s.wantOmits(said, "ENC[")
	}
	generate("b25l", "a")
	wantWarning()
	s.create("{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {app.env: password=plum-Otter}}")
	wantWarning()
	s.mustApply()
	generate("b25l", "b")
	s.wantOmits(s.planWarnings(), title)
	generate("dHdv", "a")
	wantWarning()

	secret := `{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {app.env: "` + encrypted("dHdv") + `"}}`
	s.write(secret)
	s.wantOmits(s.planWarnings(), title)
	s.template(secret)
	s.wantOmits(s.planWarnings(), title)
}
