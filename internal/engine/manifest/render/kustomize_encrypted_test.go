package render

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	sopsMAC      = "ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]"
	encryptedEnv = "password=ENC[AES256_GCM,data:cHc=,iv:aXY=,tag:dGFn,type:str]\nsops_mac=" + sopsMAC + "\n"
)

func TestASecretGeneratorRefusesEncryptedVariables(t *testing.T) {
	for name, text := range map[string]string{
		"as SOPS writes it": encryptedEnv, "with CRLF and a BOM": "\ufeff" + strings.ReplaceAll(encryptedEnv, "\n", "\r\n"),
	} {
		t.Run(name, func(t *testing.T) {
			_, err := new(Renderer).Render(t.Context(), files(t, map[string]string{
				"kustomization.yaml":      "{namePrefix: shop-, resources: [base]}",
				"base/kustomization.yaml": "secretGenerator: [{name: login, envs: [login.env]}]", "base/login.env": text,
			}))
			wantProblems(t, err, "/data/password, /data/sops_mac would get a value that is still encrypted with SOPS")
			if strings.Contains(err.Error(), "ENC[") {
				t.Errorf("the error has a value: %v", err)
			}
		})
	}
}

func TestCiphertextThatPasses(t *testing.T) {
	const generator = "secretGenerator: [{name: login, files: [key=login]}]"
	for name, test := range map[string]struct {
		kustomization, login string
		warnsOf              []string
	}{
		"a whole dotenv file":     {generator, encryptedEnv, []string{"login"}},
		"a whole YAML file":       {generator, "sops:\n    mac: " + sopsMAC, []string{"login"}},
		"a whole JSON file":       {generator, `{"sops": {"mac": "` + sopsMAC + `"}}`, []string{"login"}},
		"a whole INI file":        {generator, "[sops]\nmac      = " + sopsMAC, []string{"login"}},
		"a file about a network":  {generator, "sops:\n  mac: 00:11:22:33:44:55", nil},
		"a file in a ConfigMap":   {"configMapGenerator: [{name: login, files: [login]}]", encryptedEnv, nil},
		"a base that is replaced": {"{resources: [base], secretGenerator: [{name: login, behavior: replace, envs: [login]}]}", "a=b", nil},
		"the manifest of a Secret": {
			"resources: [login]", `{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {file: "sops_mac=` + sopsMAC + `"}}`, nil,
		},
	} {
		t.Run(name, func(t *testing.T) {
			out := mustRender(t, files(t, map[string]string{
				"kustomization.yaml": test.kustomization, "login": test.login,
				"base/kustomization.yaml": "secretGenerator: [{name: login, envs: [login.env]}]", "base/login.env": encryptedEnv,
			}))
			if diff := cmp.Diff(test.warnsOf, out.Encrypted.In(out.Manifests[0].Object)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestNoFormatRendersCiphertext(t *testing.T) {
	const secret = "{apiVersion: v1, kind: Secret, metadata: {name: db, annotations: {%s}}, stringData: {url: 'postgres://app:%s@db'}}"
	withHook := func(event string) map[string]string {
		return map[string]string{
			"Chart.yaml":       "{apiVersion: v2, name: app, version: 1.0.0}",
			"templates/a.yaml": fmt.Sprintf(secret, "helm.sh/hook: '"+event+"'", "{{ .Values.password }}"), "values.yaml": "password: " + sopsMAC,
		}
	}
	for name, source := range map[string]map[string]string{
		"plain YAML":                   {"a.yaml": fmt.Sprintf(secret, "", sopsMAC)},
		"the variables of a ConfigMap": {"kustomization.yaml": "configMapGenerator: [{name: login, envs: [a.env]}]", "a.env": encryptedEnv},
		"a chart":                      withHook(""),
		"a delete hook":                withHook("pre-delete"),
	} {
		t.Run(name, func(t *testing.T) {
			_, err := new(Renderer).Render(t.Context(), files(t, source))
			wantProblems(t, err, "would get a value that is still encrypted with SOPS")
		})
	}
}

func TestOnlyAnObjectThatTheClusterDecryptsMayBeEncrypted(t *testing.T) {
	for header, passes := range map[string]bool{
		"kind: SopsSecret, metadata: {name: a}":                                                          true,
		"kind: Vault, metadata: {name: a, annotations: {kustomize.toolkit.fluxcd.io/decrypt: Disabled}}": true,
		"kind: Vault, metadata: {name: a, annotations: {kustomize.toolkit.fluxcd.io/decrypt: Enabled}}":  false,
	} {
		manifest := fmt.Sprintf("{apiVersion: example.com/v1, %s, spec: {password: '%s'}, sops: {mac: '%[2]s'}}", header, sopsMAC)
		out, err := new(Renderer).Render(t.Context(), files(t, map[string]string{"a.yaml": manifest}))
		if !passes {
			wantProblems(t, err, "the object is encrypted with SOPS")
		} else if err != nil || out.Manifests[0].Object.Object["sops"] == nil {
			t.Errorf("%s: the object has lost its metadata, or is refused: %v", header, err)
		}
	}
}
