package postbuild

import (
	"fmt"
	"testing"
)

func TestWhichUsesOfAnExportAreRefused(t *testing.T) {
	const operator, escape = "an operator cannot use the export addr (in data.key)", "$${addr} (in data.key) cannot stay as text"
	spec := Spec{Variables: map[string]string{"addr": "${addr}", "HOST": "a.b", "EMPTY": ""}, Exports: []string{"addr"}}
	inFields := func(text string) string {
		return "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {key: '" + text + "'}}\n---\n" + objectWithData("Secret", "", text)
	}

	for before, after := range map[string]string{
		"${addr}": "${addr}", "${addr:-x}": "${addr}", "${addr:=x}": "${addr}", "${HOST/a/${addr}}": "${addr}.b",
		"${EMPTY:-${addr}}": "${addr}", "${HOST^^}": "A.B", "$${HOST}": "${HOST}", "$${addr:0:4}": "${addr:0:4}",
	} {
		t.Run(before, outcome{objects: inFields(before), spec: spec, want: inFields(after)}.check)
	}
	for text, want := range map[string]string{
		"${addr:0:4}": operator, "${addr%.example}": operator, "${addr^^}": operator, "${#addr}": operator,
		"${HOST#${addr}}": operator, "${EMPTY:-${addr^^}}": operator, "at $${addr}": escape,
	} {
		t.Run(text, outcome{objects: inFields(text), spec: spec, errs: []string{want, want}}.check)
	}

	const keyed = "{apiVersion: example.com/v1, kind: Proxy, metadata: {name: a}, spec: {hosts: {'%s': {}}}}"
	inKey := []string{"a key cannot use the export addr (in spec.hosts.${addr})"}
	t.Run("in a key", outcome{objects: fmt.Sprintf(keyed, "${addr}"), spec: spec, errs: inKey}.check)
	t.Run("a variable in a key", outcome{objects: fmt.Sprintf(keyed, "${HOST}"), spec: spec, want: fmt.Sprintf(keyed, "a.b")}.check)

	misused := inFields("${addr^^} $${addr}")
	t.Run("without variables", outcome{objects: misused, spec: Spec{Exports: spec.Exports}, want: misused}.check)
	exempt := configWith("{name: c, annotations: {kustomize.toolkit.fluxcd.io/substitute: disabled}}", "${addr^^}")
	t.Run("an exempt object", outcome{objects: exempt, spec: spec, want: exempt}.check)
	hidden := Spec{Variables: map[string]string{"addr": "host"}, Exports: spec.Exports}
	t.Run("a variable hides the export", outcome{objects: inFields("${addr^^}"), spec: hidden, want: inFields("HOST")}.check)
}
