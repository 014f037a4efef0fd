package postbuild

import (
	"strings"
	"testing"
)

func TestRequiredVariables(t *testing.T) {
	for name, c := range map[string]outcome{
		"an undefined one is an error":    {objects: config(`rm -rf "${DIR:?}"/*`), errs: []string{"no value for DIR (in data.a)"}},
		"its message is not printed":      {objects: config("${DIR:?" + secret + "}"), errs: []string{`"$${DIR:?"`}},
		"all are named":                   {objects: config("${B:?} ${C:?} ${B:?}"), errs: []string{"B (in data.a), C (in data.a). Set"}},
		"it counts in a key":              {objects: config("x\n  ${B:?k}: v"), errs: []string{"no value for B"}},
		"it counts in a default":          {objects: config("${B:-${C:?}}"), errs: []string{"no value for C"}},
		"an unused default needs nothing": {objects: config("${A:-${C:?}}"), want: config("a")},
		"a defined one is replaced":       {objects: config("${A:?required}"), want: config("a")},
		"an escaped one stays":            {objects: config("${A} $${DIR:?no folder}"), want: config("a ${DIR:?no folder}")},
	} {
		c.spec.Variables = map[string]string{"A": "a"}
		t.Run(name, c.check)
	}
}

func TestNotesAboutVariables(t *testing.T) {
	some, none := Spec{Variables: map[string]string{"A": secret, "EMPTY": ""}}, Spec{ExpectsVariables: true, Exports: []string{"IP"}}
	const exempt = "{name: c, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}}"
	for name, c := range map[string]struct {
		objects string
		spec    Spec
		want    string
	}{
		"an alternative value":           {config("${A:+--tls}"), some, `A (in data.a) has the operator ":+"`},
		"one of an undefined variable":   {config("${B:+--tls}"), some, `B (in data.a) has the operator ":+"`},
		"a required variable is empty":   {config("${EMPTY:?x}"), some, "EMPTY (in data.a) is empty"},
		"the usual forms need none":      {config("${A:?} ${B:-x} $${C:+x}"), some, ""},
		"no variable was found":          {config("${LEVEL:-info}"), none, "nothing replaces LEVEL (in data.a)"},
		"an export is replaced later":    {config("${IP}"), none, ""},
		"the object is exempt":           {configWith(exempt, "${B}"), none, ""},
		"the component has no variables": {config("${B} ${B:+x}"), Spec{}, ""},
	} {
		got, err := Apply(t.Context(), manifestsOf(t, c.objects), c.spec, options)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		said := strings.Join(got[0].Notes, "\n")
		if !strings.Contains(said, c.want) || (said == "") != (c.want == "") || strings.Contains(said, secret) {
			t.Errorf("%s: got %q", name, said)
		}
	}
}
