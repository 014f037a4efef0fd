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

func TestAPlanRefusesEncryptedValues(t *testing.T) {
	t.Parallel()
	const password, checksum = "ENC[AES256_GCM,data:b25l,iv:aXY=,tag:dGFn,type:str]", "ENC[AES256_GCM,data:dHdv,iv:aXY=,tag:dGFn,type:str]"
	encrypted := map[string]any{"password": password, "sops": map[string]any{"mac": checksum}}
	s := newRig(t).chartStory("c", valueOf("{{ .Values.password }}"))
	wantRefused := func(says string) {
		t.Helper()
		_, err := s.plan()
		s.wantError(err, says, "values_files")
		s.wantOmits(full(err), "ENC[")
	}

	s.component.Values = encrypted
	wantRefused("/data/v would get a value that is still encrypted with SOPS")
	s.component.Values = nil
	s.component.Sensitive = map[string]any{"password": password}
	wantRefused("/data/v would get a value that is still encrypted with SOPS")

	s.template(valueOf("{{ sha256sum .Values.password }}"))
	s.component.Sensitive = encrypted
	wantRefused("the values contain a file that is still encrypted with SOPS")

	// This chart passes the file on.
	s.template(valueOf("{{ toJson .Values }}"))
	s.mustApply()
	s.wantSays(s.field("ConfigMap/app", "data.v").(string), password, checksum)
}
