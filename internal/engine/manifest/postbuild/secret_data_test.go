package postbuild

import (
	"encoding/base64"
	"strings"
	"testing"
)

func objectWithData(kind, metadata, text string) string {
	return "{apiVersion: v1, kind: " + kind + ", metadata: {name: login, " + metadata + "}, " +
		"data: {key: '" + base64.StdEncoding.EncodeToString([]byte(text)) + "'}}"
}

func TestVariablesInTheDataOfASecret(t *testing.T) {
	spec := Spec{Variables: map[string]string{"PASSWORD": secret, "EMPTY": "", "NESTED": "${PASSWORD}"}}
	for name, test := range map[string]struct{ before, after string }{
		"a whole entry":                   {"${PASSWORD}", secret},
		"parts of a file":                 {"a=${PASSWORD}\nb=${EMPTY:=none}\n", "a=" + secret + "\nb=none\n"},
		"an escaped variable":             {"$${PASSWORD}", "${PASSWORD}"},
		"a value is not searched again":   {"${NESTED}", "${PASSWORD}"},
		"other dollars beside a variable": {"a$$b${c}$PASSWORD${PASSWORDS}${ ${PASSWORD}", "a$$b${c}$PASSWORD${PASSWORDS}${ " + secret},
		"an escaped undefined name":       {"cd $${HOME:=/root} a$${HOME}", "cd ${HOME:=/root} a$${HOME}"},
		"a variable as a default":         {"${EMPTY:-${PASSWORD}}", secret},
		"a malformed variable":            {"${PASSWORD[0]}", "${PASSWORD[0]}"},
		"binary data":                     {"\xff${PASSWORD}", "\xff${PASSWORD}"},
	} {
		t.Run(name, outcome{objects: objectWithData("Secret", "", test.before), spec: spec, want: objectWithData("Secret", "", test.after)}.check)
	}

	for name, unchanged := range map[string]string{
		"our annotation":    objectWithData("Secret", "annotations: {terraform-provider-component/disableSubstitution: 'true'}", "${PASSWORD}"),
		"the label of Flux": objectWithData("Secret", "labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}", "${PASSWORD}"),
		"a ConfigMap":       objectWithData("ConfigMap", "", "${PASSWORD}"),
	} {
		t.Run(name, outcome{objects: unchanged, spec: spec, want: unchanged}.check)
	}
}

func TestAnUndefinedVariableInTheDataOfASecretFails(t *testing.T) {
	spec := Spec{Variables: map[string]string{"PASSWORD": secret, "EMPTY": ""}}
	for name, text := range map[string]string{
		"a whole entry":             "${NOPE}",
		"inside a URL":              "postgres://app:${PASSWORD}@db-${NOPE}/shop",
		"after another variable":    "${PASSWORD}${NOPE}",
		"in a script, by default":   "#!/bin/sh\ncd ${NOPE:-/root}",
		"as the default of another": "${EMPTY:-${NOPE}}",
	} {
		t.Run(name, outcome{objects: objectWithData("Secret", "", text), spec: spec, errs: []string{"no value for NOPE (in data.key)"}}.check)
	}

	script := objectWithData("Secret", "", "cd ${NOPE}")
	t.Run("without variables", outcome{objects: script, want: script}.check)
	exempt := objectWithData("Secret", "annotations: {terraform-provider-component/disableSubstitution: 'true'}", "cd ${NOPE}")
	t.Run("an exempt script", outcome{objects: exempt, spec: spec, want: exempt}.check)
}

func TestAVariableInBase64IsNotDecoded(t *testing.T) {
	const manifest = "{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {key: '${ENCODED}'}}"
	variables := map[string]string{"ENCODED": base64.StdEncoding.EncodeToString([]byte("${A}")), "A": "a"}
	outcome{objects: manifest, spec: Spec{Variables: variables}, want: objectWithData("Secret", "", "${A}")}.check(t)
}

func TestAShellFormInTheDataOfASecretGetsItsNote(t *testing.T) {
	in := manifestsOf(t, objectWithData("Secret", "", secret+"${PASSWORD:?required}"))
	got, err := Apply(t.Context(), in, Spec{Variables: map[string]string{"PASSWORD": ""}}, options)
	if err != nil {
		t.Fatal(err)
	}
	if said := strings.Join(got[0].Notes, "\n"); !strings.Contains(said, "data.key) is empty") || strings.Contains(said, secret) {
		t.Errorf("got %q", said)
	}
}
