package postbuild

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestAValueKeepsItsInnerLineBreaks(t *testing.T) {
	custom := func(value string) string {
		return "{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}, spec: {a: " + value + ", b: [" + value + "]}}"
	}
	quoted := func(text string) string {
		encoded, _ := json.Marshal(text)
		return string(encoded)
	}

	for name, value := range map[string]string{
		"a private key":             "-----BEGIN KEY-----\nYWJj\nZGVm\n-----END KEY-----",
		"lines from Windows":        "one\r\ntwo",
		"an indented line":          "one\n      two",
		"a line like another field": "one\nport: 80",
		"a line like another item":  "one\n- 80",
		"a second document":         "[a]\n---\nb",
		"lines in quotes":           "'one\n  two'",
	} {
		spec := Spec{Variables: map[string]string{"V": value + "\r\n", "q": `"`}}
		for manifest, want := range map[string]string{"${V}": value, "${q}${V}${q}": value, "x${V^^}": "x" + strings.ToUpper(value)} {
			t.Run(name+" in "+manifest, outcome{objects: custom(quoted(manifest)), spec: spec, want: custom(quoted(want))}.check)
		}
	}

	spec := Spec{Variables: map[string]string{"V": "{\n\t\"a\": 1\n}\n"}}
	t.Run("JSON is still a map", outcome{objects: custom(`"${V}"`), spec: spec, want: custom("{a: 1}")}.check)
	t.Run("and in a ConfigMap a text", outcome{objects: config("${V}"), spec: spec, want: config(quoted("{\n\t\"a\": 1\n}"))}.check)
}
