package desired

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

func TestWhichEncryptedValuesAreRefused(t *testing.T) {
	const (
		password = "password: 'ENC[AES256_GCM,data:cHc=,iv:aXY=,tag:dGFn,type:str]'\n"
		file     = password + "sops: {mac: 'ENC[AES256_GCM,data:bWFj,iv:aXY=,tag:dGFn,type:str]'}\n"

		forField  = "/data/key would get a value that is still encrypted"
		forValues = "the values contain a file that is still encrypted"
	)
	for name, test := range map[string]struct{ values, expression, problem string }{
		"the chart prints a password":    {file, ".Values.password", forField},
		"one entry is passed":            {password, ".Values.password", forField},
		"the chart only hashes it":       {file, "sha256sum .Values.password", forValues},
		"the chart only asks for it":     {file, "not .Values.password | toString", forValues},
		"a later document is encrypted":  {"password: none\n---\n" + file, "sha256sum .Values.password", forValues},
		"the chart passes the file on":   {file, "toYaml .Values", ""},
		"clear text overrides the entry": {file + "---\npassword: clear", ".Values.password", ""},
		"the chart has values for SOPS":  {"password: clear\nsops: {mac: enabled}", ".Values.password", ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := chartWith("{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {key: '{{ " + test.expression + " | b64enc }}'}}")
			values, err := inputs.ParseValues("values", []byte(test.values), 4)
			if err != nil {
				t.Fatal(err)
			}

			_, err = offline().Render(t.Context(), c, &inputs.Set{Source: c.Source, Values: values}, ReleaseState{Revision: 1}, nil)
			said := fmt.Sprint(err)
			if (err == nil) != (test.problem == "") || !strings.Contains(said, test.problem) || strings.Contains(said, "ENC[") {
				t.Errorf("got %v, want %q", err, test.problem)
			}
		})
	}
}
