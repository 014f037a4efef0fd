package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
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

func TestAPlanWarnsOfEncryptedValues(t *testing.T) {
	t.Parallel()
	const title = "The values of component NAMESPACE/c are still encrypted"
	encrypted := map[string]any{"password": "ENC[AES256_GCM,data:b25l]", "sops": map[string]any{"mac": "ENC[AES256_GCM,data:dHdv]"}}
	s := newRig(t).chartStory("c", valueOf("{{ .Values.password }}"))
	s.setFile("values.yaml", "password: none")
	warnings := func(argumentsChanged bool) string {
		found, _ := s.engine.UnusedValues(s.Context(), s.mustPlan(), argumentsChanged, plan.ReportedUnusedValues{})
		return text(found)
	}

	s.component.Values = encrypted
	said := warnings(true)
	s.wantSays(said, title, "values_files")
	s.wantOmits(said, "no effect", "ENC[")

	// These values are not those of SOPS.
	s.component.Values = map[string]any{"sops": map[string]any{"enabled": true}}
	said = warnings(true)
	s.wantSays(said, "1 value of component NAMESPACE/c has no effect")
	s.wantOmits(said, title)

	s.component.Values = nil
	s.mustApply()
	s.component.Sensitive = encrypted
	s.wantSays(warnings(false), title)
	s.mustApply()
	s.compare("", warnings(false))

	// This chart passes the file on.
	s.template(valueOf("{{ .Values.password }} {{ .Values.sops.mac }}"))
	s.compare("", warnings(true))
}
